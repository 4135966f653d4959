package dev.warren.events;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between the constants of an event's enum and their names in JSON. */
record EnumValues<E extends Enum<E>>(Class<E> type, List<E> known, E unrecognized) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

    static <E extends Enum<E>> EnumValues<E> of(Class<E> type) {
        E unrecognized = Enum.valueOf(type, "UNRECOGNIZED");
        var known = Stream.of(type.getEnumConstants()).filter(it -> it != unrecognized);
        return new EnumValues<>(type, known.toList(), unrecognized);
    }

    E readStrictly(String text) {
        for (E value : known) {
            if (value.toString().equals(text)) {
                return value;
            }
        }
        throw new InvalidFieldException(
                type.getSimpleName(), "must be one of " + known + " but was " + Checks.shown(text));
    }

    /** A known name in the wrong case is a mistake of the publisher, and not a value of a later release. */
    E readTolerantly(String text) {
        boolean isNew = known.stream().noneMatch(it -> it.toString().equalsIgnoreCase(text))
                && NAME.matcher(text).matches();
        return isNew ? unrecognized : readStrictly(text);
    }

    String write(E value) {
        if (value == unrecognized) {
            throw new InvalidFieldException(
                    type.getSimpleName(),
                    "is UNRECOGNIZED, which cannot be published. Upgrade events-schema, or forward the original JSON");
        }
        return value.toString();
    }
}
