package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Refuses ordered classes in which one id could be two subjects, as it is in a {@code UUID} and a {@code String}. Their
 * events would overtake each other. Converting the ids instead would change the subjects of events that are in flight.
 */
public final class OrderedSubjects {

    private static final String SAMPLE_UUID = "3f2b8c1e-7a45-4d09-9b6e-5c1d0e8f2a73";
    private static final String SAMPLE_NUMBER = "1";

    private static final Set<Class<?>> NUMBERS =
            Set.of(long.class, Long.class, int.class, Integer.class, BigInteger.class);

    private static final String MIXED = """
            %s is ordered by %s, and %s by %s. One id is a different subject in each of these types, so its events \
            could overtake each other. If both identify the same thing, let the consumers finish the waiting events, \
            and then use one type, if necessary through a method that subject names. If they identify different \
            things, confirm that by setting the subject of both classes to properties with different names, as in \
            @Event(value = "%s", ordered = true, subject = "%s")""";

    private record Subject(EventDefinition event, Subjects.Property property) {

        /** Returns "account" for account, for accountId, and for the id of an event with the prefix account. */
        String entity() {
            String name = letters(property.name()).replaceFirst("(uu)?id$", "");
            return name.isEmpty() ? letters(event.prefix()) : name;
        }

        boolean isIdClass() {
            return Subjects.wrapped(property.type()).isPresent();
        }

        /** Returns the subject of an id in this type, or nothing if an id class rejects it. */
        Set<UUID> of(String id) {
            return new IdClasses(Set.of(property.type())).idsOf(id);
        }

        String describe() {
            return property.type().getSimpleName() + " " + property.name();
        }
    }

    private OrderedSubjects() {}

    /**
     * A subject that a function computes is not checked, because its type is unknown.
     *
     * @throws IllegalArgumentException if one id could be two subjects
     */
    public static void requireConsistent(List<EventDefinition> published) {
        var checked = new ArrayList<Subject>();
        for (EventDefinition event : published) {
            Optional<Subjects.Property> property = event.subjectProperty();
            if (event.ordered() && property.isPresent()) {
                var subject = new Subject(event, property.get());
                checked.forEach(earlier -> requireOneSubject(earlier, subject));
                checked.add(subject);
            }
        }
    }

    private static void requireOneSubject(Subject one, Subject other) {
        if (mayBeSameEntity(one, other) && splitsIds(one, other)) {
            throw new IllegalArgumentException(MIXED.formatted(
                    one.event().type().getName(),
                    one.describe(),
                    other.event().type().getName(),
                    other.describe(),
                    other.event().name(),
                    other.property().name()));
        }
    }

    /** Two id classes, or two subjects that are both named, state that the entities differ. */
    private static boolean mayBeSameEntity(Subject one, Subject other) {
        boolean areToldApart = (one.isIdClass() && other.isIdClass())
                || (one.event().isSubjectNamed() && other.event().isSubjectNamed());
        return one.entity().equals(other.entity())
                || (one.event().prefix().equals(other.event().prefix()) && !areToldApart);
    }

    /** The subject of an id class depends on its toString(), so only a sample shows it. */
    private static boolean splitsIds(Subject one, Subject other) {
        Class<?> first = one.property().type();
        Class<?> second = other.property().type();
        return first != second
                && samples(first).stream().anyMatch(samples(second)::contains)
                && samples(first).stream()
                        .noneMatch(id -> !one.of(id).isEmpty() && one.of(id).equals(other.of(id)));
    }

    private static List<String> samples(Class<?> subject) {
        Class<?> type = IdClasses.plain(subject);
        if (type == String.class) {
            return List.of(SAMPLE_UUID, SAMPLE_NUMBER);
        }
        if (type == UUID.class) {
            return List.of(SAMPLE_UUID);
        }
        return NUMBERS.contains(type) ? List.of(SAMPLE_NUMBER) : List.of();
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }
}
