package dev.warren.edge.caching;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The version of an order or a payment that the sender of a request saw. A command carries it to its decider, so that
 * nothing can change between the check and the update. The decider recognizes a known idempotency key first, because
 * the first request has raised the version.
 *
 * @param field the request's {@code expectedVersion}, or null
 * @param header the versions that {@code If-Match} allows; null if the header is absent or {@code *}
 */
public record ExpectedVersion(
        @Nullable Long field, @Nullable Set<Long> header) {

    /** The sender stated no version. */
    public static final ExpectedVersion NONE = new ExpectedVersion(null, null);

    /** What follows the number tells the representations of one version apart. */
    private static final Pattern TAG = Pattern.compile("\"([0-9]{1,18})([-+].*)?\"");

    public static ExpectedVersion of(long field) {
        return new ExpectedVersion(field, null);
    }

    /** @throws ProblemException 400 {@code INVALID_VALUE} if {@code If-Match} is not a list of entity tags */
    public static ExpectedVersion of(HttpRequest<?> request, @Nullable Long field) {
        Set<String> tags = EntityTags.of(request, HttpHeaders.IF_MATCH);
        if (tags.isEmpty() || tags.contains("*")) {
            return new ExpectedVersion(field, null);
        }
        return new ExpectedVersion(
                field,
                tags.stream()
                        .map(TAG::matcher)
                        .filter(Matcher::matches)
                        .map(tag -> Long.valueOf(tag.group(1)))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    public boolean isStated() {
        return field != null || header != null;
    }

    /**
     * Returns the rejection of a stale request, as {@code CODE: sentence}. If the header is stale, the code is
     * {@link Codes#PRECONDITION_FAILED}, which belongs to the status 412.
     *
     * @param code the code for a stale field, which belongs to the status 409
     * @param resource such as {@code order 019a…}
     */
    public Optional<String> mismatch(String code, String resource, long version) {
        String remedy = "Read it again, and check that the request is still needed";
        if (header != null && !header.contains(version)) {
            return Optional.of("%s: %s has version %s, which If-Match does not name. %s"
                    .formatted(Codes.PRECONDITION_FAILED, resource, version, remedy));
        }
        if (field != null && field != version) {
            return Optional.of("%s: %s has version %s, not %s. %s".formatted(code, resource, version, field, remedy));
        }
        return Optional.empty();
    }
}
