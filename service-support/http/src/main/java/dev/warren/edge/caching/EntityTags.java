package dev.warren.edge.caching;

import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpRequest;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and compares entity tags. */
final class EntityTags {

    private static final Pattern NEXT = Pattern.compile("\\G[ \\t]*(?:W/)?(\"[!#-~]*\")[ \\t]*(?:,|\\z)");

    private EntityTags() {}

    /**
     * Returns the header's tags with their quotes, or only {@code *}, or nothing if the header is absent. A weak tag
     * loses its {@code W/}: ours name states rather than bytes, and a proxy that compresses makes them weak.
     *
     * @throws ProblemException 400 {@code INVALID_VALUE} if the header is not a list of entity tags
     */
    static Set<String> of(HttpRequest<?> request, String header) {
        if (!request.getHeaders().contains(header)) {
            return Set.of();
        }
        String value = String.join(",", request.getHeaders().getAll(header));
        if (value.strip().equals("*")) {
            return Set.of("*");
        }
        List<MatchResult> tags = NEXT.matcher(value).results().toList();
        if (tags.isEmpty() || tags.getLast().end() != value.length() || value.endsWith(",")) {
            throw ProblemException.invalid(
                    header,
                    value,
                    "must be *, or one or more comma-separated ETags from earlier responses, including their quotes");
        }
        return tags.stream().map(tag -> tag.group(1)).collect(Collectors.toUnmodifiableSet());
    }

    static boolean match(Set<String> tags, String tag) {
        return tags.contains("*") || tags.contains(tag);
    }

    static String tag(String version) {
        return '"' + version + '"';
    }
}
