package dev.warren.internal.runtime;

import dev.warren.internal.codec.MisnamedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An event type as this release reads it. A consumer may stop or start reading any field. But if one release does both
 * with fields of the same type, it may have renamed one, which would then be read as missing.
 *
 * @param worker empty if it has no name. Workers can read different fields, so each has its own records
 * @param fields the name of the Java type for each path in the JSON
 * @param removed the paths whose removal the application has confirmed
 */
public record ConsumedType(
        String name, String worker, Class<?> event, Map<String, String> fields, Set<String> removed) {

    private record Field(String path, String type) {
        static Field of(String line) {
            int space = line.lastIndexOf(' ');
            return new Field(line.substring(0, space), line.substring(space + 1));
        }

        String parent() {
            return path.substring(0, path.lastIndexOf('.') + 1);
        }

        String name() {
            return path.substring(path.lastIndexOf('.') + 1);
        }

        /** A message shows which spelling is right, and a field that has moved into an envelope keeps its name. */
        boolean continuesAs(Field other) {
            return MisnamedFields.areAlike(path, other.path) || other.path.endsWith("." + path);
        }
    }

    /** Returns the type under which it is recorded. No event has such a name, so earlier releases skip the rows. */
    String recordedName() {
        return "consumed " + name + (worker.isEmpty() ? "" : " by " + worker);
    }

    /** Returns the fields in the form in which they are recorded. */
    String text() {
        return fields.entrySet().stream()
                .map(it -> it.getKey() + " " + it.getValue())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /** Returns why this release may miss a value, if an earlier one has recorded this text. */
    Optional<String> problem(String earlierText) {
        List<Field> earlier = earlierText.lines().map(Field::of).toList();
        List<Field> added = text().lines()
                .map(Field::of)
                .filter(it -> earlier.stream().noneMatch(old -> old.path().equals(it.path())))
                .toList();
        return earlier.stream()
                .filter(old -> !fields.containsKey(old.path()) && !removed.contains(old.path()))
                .filter(old -> added.stream().noneMatch(old::continuesAs))
                .flatMap(old -> added.stream()
                        .filter(it ->
                                it.parent().equals(old.parent()) && it.type().equals(old.type()))
                        .limit(1)
                        .map(it -> refusal(old, it)))
                .reduce((one, other) -> one + ". " + other);
    }

    private String refusal(Field old, Field added) {
        return ("An earlier release read the field %s of %s, and %s has %s instead. If you have only renamed it, it"
                        + " would be read as missing, so keep its JSON name with @JsonProperty(\"%s\"). If the publisher"
                        + " sends the new field, confirm that with the builder's removedFields(%s.class, \"%s\")")
                .formatted(
                        old.path(), name, event.getName(), added.path(), old.name(), event.getSimpleName(), old.path());
    }
}
