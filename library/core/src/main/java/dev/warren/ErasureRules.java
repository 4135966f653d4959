package dev.warren;

import dev.warren.internal.declarations.ErasureScope;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.declarations.IdClasses;
import dev.warren.internal.declarations.UuidFields;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives from a service's declarations which of its events and sagas are about the person that it erases.
 *
 * @param listed the classes that the application has passed to {@code erasesSubjectOn} after the erasing event
 */
record ErasureRules(Description service, EventDefinition erasing, List<Class<?>> listed) {

    /** Any dead letter may hold personal data, except that of the erasing event, which is still needed. */
    Privacy privacy() {
        return new Privacy(Optional.of(erasing.name()), Set.of(erasing.name()), scope());
    }

    private ErasureScope scope() {
        var types = events().filter(this::isListed)
                .map(it -> Versions.unversioned(it.name()))
                .collect(Collectors.toSet());
        var sagas = new TreeSet<>(service.sagas.types.keySet());
        sagas.removeIf(it -> !listed.contains(service.sagas.types.get(it)));
        Set<String> unlisted = events().filter(it -> !listed.isEmpty() && !isListed(it))
                .map(it -> Versions.unversioned(it.name()))
                .collect(Collectors.toSet());
        boolean isComputed = erasing.subjectProperty()
                .filter(it -> !it.type().isAssignableFrom(UUID.class))
                .isEmpty();
        ErasureScope.Reach reach = isUnique(erasing)
                ? ErasureScope.Reach.UNIQUE
                : isComputed || listed.isEmpty() ? ErasureScope.Reach.LISTED_OR_UUID : ErasureScope.Reach.LISTED;
        var holders = Stream.concat(
                events().filter(this::isListed).<Class<?>>map(EventDefinition::type),
                service.sagas.types.values().stream());
        Set<String> deciders = service.sagas.types.keySet().stream()
                .filter(it -> !service.sagas.models.containsKey(it))
                .map(it -> Programs.handlerName(it))
                .collect(Collectors.toSet());
        Set<String> published = events().filter(it -> service.published.contains(it.type()))
                .map(it -> Versions.unversioned(it.name()))
                .collect(Collectors.toSet());
        return new ErasureScope(
                types,
                unlisted,
                sagas,
                namingPerson(),
                sagaEvents(),
                deciders,
                published,
                reach,
                service.codec,
                service.events(),
                IdClasses.in(holders.toList()));
    }

    private Map<String, ErasureScope.SagaEvents> sagaEvents() {
        var byHandler = new HashMap<String, ErasureScope.SagaEvents>();
        for (SagaModel<?> saga : service.sagas.models.values()) {
            var continuing = new HashSet<Class<?>>(saga.cancellations());
            continuing.addAll(saga.updates().keySet());
            for (Step<?> step : saga.steps()) {
                step.replies().forEach(continuing::add);
            }
            byHandler.put(
                    Programs.handlerName(saga.name()),
                    new ErasureScope.SagaEvents(names(saga.starts().keySet()), names(continuing)));
        }
        return byHandler;
    }

    /** Includes the versions that are upcast to these classes. */
    private Set<String> names(Set<Class<?>> classes) {
        return events().filter(it -> classes.contains(service.upcast(it.type())))
                .map(EventDefinition::name)
                .collect(Collectors.toSet());
    }

    private Map<String, SagaModel<?>> namingPerson() {
        var models = new HashMap<String, SagaModel<?>>(service.sagas.models);
        models.values().removeIf(it -> it.person().equals(it.key()));
        return models;
    }

    private Stream<EventDefinition> events() {
        return service.events().definitions().stream();
    }

    private boolean isListed(EventDefinition event) {
        return listed.contains(event.type()) || listed.contains(service.upcast(event.type()));
    }

    private boolean erases(EventDefinition event) {
        return Versions.areSameEvent(event.name(), erasing.name());
    }

    private static boolean isUnique(EventDefinition event) {
        return event.subjectProperty()
                .filter(it -> Subjects.wrapped(it.type()).orElse(it.type()) == UUID.class)
                .isPresent();
    }

    /** @throws IllegalArgumentException if a listed class is unknown, or nothing shows what is about the person */
    void check() {
        for (Class<?> type : listed) {
            if (events().noneMatch(it -> it.type() == type) && !service.sagas.types.containsValue(type)) {
                throw new IllegalArgumentException(
                        "%s is passed to erasesSubjectOn(…), but is neither an event of %s nor the data of one of its sagas. Declare it, or remove it"
                                .formatted(type.getName(), service.name));
            }
        }
        events().filter(this::erases).forEach(it -> it.requireClearSubject("erases"));
        events().filter(this::isListed).forEach(it -> it.requireClearSubject("is erased by"));
        if (listed.isEmpty() && !isUnique(erasing)) {
            requireUniqueSubjects();
        }
        if (listed.isEmpty() && mayHaveUuid(erasing)) {
            requireNoOtherUuids();
        }
    }

    /** A text may hold one too. */
    private static boolean mayHaveUuid(EventDefinition event) {
        Class<?> type =
                event.subjectProperty().<Class<?>>map(Subjects.Property::type).orElse(Object.class);
        Class<?> value = Subjects.wrapped(type).orElse(type);
        return !value.isPrimitive() && !Number.class.isAssignableFrom(value);
    }

    /** Such a field may name the person in the person's own event, or in one that is owed to another person. */
    private void requireNoOtherUuids() {
        var fields = new TreeSet<String>();
        var classes = new TreeSet<String>();
        for (EventDefinition event : events().filter(it -> !erases(it)).toList()) {
            Class<?> type = event.type();
            String subject =
                    isUnique(event) ? event.subjectProperty().orElseThrow().name() : "";
            UuidFields.of(type, service.genericTypes.getOrDefault(type, type)).stream()
                    .filter(it -> !it.equals(subject))
                    .forEach(it -> fields.add(type.getSimpleName() + "." + it));
            classes.add(service.upcast(type).getSimpleName() + ".class");
        }
        if (!fields.isEmpty()) {
            throw new IllegalArgumentException(
                    ("The owner of an event is ambiguous for an erasure if a class has a UUID besides its subject, as in %s. Write"
                                    + " erasesSubjectOn(%s.class, %s), and keep only the events that must be deleted"
                                    + " wherever they have the person's UUID. The others are never deleted. If there"
                                    + " are none, write erasesSubjectOn(%2$s.class, %2$s.class)")
                            .formatted(
                                    String.join(", ", fields),
                                    erasing.type().getSimpleName(),
                                    String.join(", ", classes)));
        }
    }

    private void requireUniqueSubjects() {
        var unclear = new TreeSet<String>();
        events().filter(it -> !isUnique(it) && !erases(it))
                .forEach(it -> unclear.add(it.type().getSimpleName() + ".class"));
        service.sagas.types.forEach((saga, data) -> {
            if (!namingPerson().containsKey(saga)) {
                unclear.add(data.getSimpleName() + ".class");
            }
        });
        if (!unclear.isEmpty()) {
            throw new IllegalArgumentException(
                    ("The subject of %s is not declared as a UUID, so other things can have the same id. Write"
                                    + " erasesSubjectOn(%s.class, %s), and keep only the events and sagas whose subject or"
                                    + " key is the person. If there are none, write erasesSubjectOn(%2$s.class, %2$s.class)")
                            .formatted(
                                    erasing.type().getName(),
                                    erasing.type().getSimpleName(),
                                    String.join(", ", unclear)));
        }
    }
}
