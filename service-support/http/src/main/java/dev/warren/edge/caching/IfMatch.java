package dev.warren.edge.caching;

import dev.warren.edge.cbor.Accept;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import java.util.Set;

/**
 * The header {@code If-Match}. A command carries it to the decider, so that the resource cannot change between the
 * check and the update.
 */
public record IfMatch(Set<String> tags) {

    /** The header is absent. */
    public static final IfMatch ANYTHING = new IfMatch(Set.of());

    /** @throws ProblemException 400 {@code INVALID_VALUE} if the header is not a list of entity tags */
    public static IfMatch of(HttpRequest<?> request) {
        return new IfMatch(EntityTags.of(request, HttpHeaders.IF_MATCH));
    }

    /**
     * Returns if the change may be made.
     *
     * @param version the current version, as passed to {@link Conditional#answer}
     * @throws ProblemException 412 {@code PRECONDITION_FAILED} if the header names only other versions
     */
    public void require(String version) {
        String tag = EntityTags.tag(version);
        if (!tags.isEmpty() && !EntityTags.match(tags, tag) && !tags.contains(Accept.cborTag(tag))) {
            throw new ProblemException(
                    HttpStatus.PRECONDITION_FAILED,
                    Codes.PRECONDITION_FAILED,
                    ("The resource has changed since you read it, so this request was not"
                                    + " applied. Its ETag is now %s; read it again before you retry")
                            .formatted(tag));
        }
    }
}
