package dev.warren;

import dev.warren.messaging.Privacy;
import dev.warren.saga.SagaModel;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives from a service's declarations which of its events and sagas are about the person that it erases.
 *
 * @param listed the classes that the application has passed to {@code erasesSubjectOn} after the erasing event
 */
record ErasureRules(Description service, EventDefinition erasing, List<Class<?>> listed) {

    private static final Logger log = LoggerFactory.getLogger(ErasureRules.class);
    private static final Set<Class<?>> NUMBERS =
            Set.of(long.class, int.class, Long.class, Integer.class, BigInteger.class, BigDecimal.class);

    /** Any dead letter may hold personal data, except that of the erasing event, which is still needed. */
    Privacy privacy() {
        return new Privacy(
                Optional.of(erasing.name()),
                Set.of(erasing.name()),
                isUnique(erasing) ? Privacy.Scope.EVERYTHING : scope());
    }

    private ErasureScope scope() {
        var types = events().filter(this::isAboutPerson)
                .map(it -> ErasureScope.unversioned(it.name()))
                .collect(Collectors.toSet());
        var sagas = new TreeSet<>(service.sagas.types.keySet());
        sagas.removeIf(it -> !listed.contains(service.sagas.types.get(it)));
        var namingPerson = new HashMap<String, SagaModel<?>>(service.sagas.models);
        namingPerson.values().removeIf(it -> it.person().equals(it.key()));
        Events events = service.events();
        boolean isText = erasing.subjectProperty()
                .filter(it -> !it.type().isAssignableFrom(UUID.class))
                .isPresent();
        return new ErasureScope(
                types,
                sagas,
                namingPerson,
                !listed.isEmpty() || isNumber(),
                service.codec,
                new ErasureScope.Subject(
                        event -> events.definition(event.getClass()).subject().apply(event), isText));
    }

    private Stream<EventDefinition> events() {
        return service.events().definitions().stream();
    }

    private boolean isAboutPerson(EventDefinition event) {
        return listed.contains(event.type())
                || listed.contains(service.upcast(event.type()))
                || (listed.isEmpty() && person().isPresent() && person().equals(entity(event)));
    }

    /** Returns {@code customer} for {@code CustomerErased(long customerId)}, and empty for a name such as {@code id}. */
    private Optional<String> person() {
        return entity(erasing)
                .filter(plain(erasing.name() + " " + erasing.type().getSimpleName())::contains);
    }

    private static Optional<String> entity(EventDefinition event) {
        return event.subjectProperty()
                .map(it -> plain(it.name()).replaceFirst("(id|number)$", ""))
                .filter(it -> !it.isEmpty());
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private boolean isNumber() {
        return erasing.subjectProperty()
                .filter(it -> NUMBERS.contains(it.type()))
                .isPresent();
    }

    private static boolean isUnique(EventDefinition event) {
        return event.subjectProperty().filter(it -> it.type() == UUID.class).isPresent();
    }

    /**
     * Warns of the events and sagas that only the application can tell from the person's.
     *
     * @throws IllegalArgumentException if a listed class is unknown, or nothing shows what a number identifies
     */
    void check() {
        for (Class<?> type : listed) {
            if (events().noneMatch(it -> it.type() == type) && !service.sagas.types.containsValue(type)) {
                throw new IllegalArgumentException(
                        "%s is passed to erasesSubjectOn(…), but is neither an event of %s nor the data of one of its sagas. Declare it, or remove it"
                                .formatted(type.getName(), service.name));
            }
        }
        if (!listed.isEmpty() || isUnique(erasing)) {
            return;
        }
        Set<String> unclear = unclear();
        if (unclear.isEmpty()) {
            return;
        }
        String problem =
                "The subject of %s is not a UUID, so the subject or key of %s can be equal without being that person"
                        .formatted(erasing.type().getName(), unclear);
        String remedy = "List the classes that are about the person: erasesSubjectOn(%s.class, …)"
                .formatted(erasing.type().getSimpleName());
        if (isNumber() && person().isEmpty()) {
            throw new IllegalArgumentException(problem + ". " + remedy);
        }
        log.warn("{}. They are kept if the id is a number, and erased if it is other text. {}", problem, remedy);
    }

    private Set<String> unclear() {
        var unclear = new TreeSet<String>();
        events().filter(it -> !isAboutPerson(it) && !isUnique(it) && !privacy().endsWith(it.name()))
                .forEach(it -> unclear.add(it.name()));
        service.sagas.types.keySet().stream()
                .filter(it -> !scope().namingPerson().containsKey(it))
                .forEach(it -> unclear.add("saga " + it));
        return unclear;
    }
}
