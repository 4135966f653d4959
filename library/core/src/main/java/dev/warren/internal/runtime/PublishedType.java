package dev.warren.internal.runtime;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An event type as this release publishes it.
 *
 * @param fields the sorted paths of its JSON fields
 * @param removed the paths whose removal the application has confirmed
 * @param isCertain false if a starter has only inferred that the service publishes a type that it consumes
 */
public record PublishedType(String name, Class<?> event, List<String> fields, Set<String> removed, boolean isCertain) {
    private static final Pattern SUBTYPE = Pattern.compile("\\.?<[^>]*>");

    /** Returns the fields in the form in which they are recorded. */
    String text() {
        return String.join("\n", fields);
    }

    /** Returns why consumers would miss a value, if an earlier release has published these fields. */
    Optional<String> problem(List<String> earlier) {
        List<String> gone = gone(earlier);
        List<String> missing = gone.stream()
                .filter(it -> !removed.contains(it))
                .filter(it -> gone.stream().noneMatch(parent -> it.startsWith(parent + ".")))
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String first = missing.getFirst();
        return Optional.of(
                ("An earlier release published %s with the fields %s, which %s no longer has. Consumers would"
                                + " read them as null or false. Keep each JSON name, as with @JsonProperty(\"%s\"), or publish"
                                + " the class as a new version. If no consumer reads them, confirm that with the builder's"
                                + " removedFields(%s.class, %s)")
                        .formatted(
                                name,
                                missing,
                                event.getName(),
                                first.substring(first.lastIndexOf('.') + 1),
                                event.getSimpleName(),
                                missing.stream().collect(Collectors.joining("\", \"", "\"", "\""))));
    }

    /** The class of a subtype may have been renamed, so any subtype can stand in for one that no longer exists. */
    private List<String> gone(List<String> earlier) {
        Set<String> own = Set.copyOf(fields);
        Set<String> ofAnySubtype =
                fields.stream().map(PublishedType::withoutSubtypes).collect(Collectors.toSet());
        return earlier.stream()
                .filter(it -> !own.contains(it))
                .filter(it -> own.contains(it.substring(0, it.lastIndexOf('>') + 1))
                        || !ofAnySubtype.contains(withoutSubtypes(it)))
                .toList();
    }

    private static String withoutSubtypes(String path) {
        return SUBTYPE.matcher(path).replaceAll("");
    }
}
