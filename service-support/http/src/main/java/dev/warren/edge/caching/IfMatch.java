package dev.warren.edge.caching;

import dev.warren.edge.cbor.Accept;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import java.util.Optional;

/**
 * The versions that somebody has seen who asks for a change: the header {@code If-Match}. A command carries it to where it is decided,
 * so that nothing can change in between.
 */
public record IfMatch(Optional<EntityTags> tags) {

    /** Changes whatever is there. */
    public static final IfMatch ANYTHING = new IfMatch(Optional.empty());

    /** @throws ProblemException 400 {@code INVALID_VALUE} if the header is no list of entity tags */
    public static IfMatch of(HttpRequest<?> request) {
        return new IfMatch(EntityTags.of(request, HttpHeaders.IF_MATCH));
    }

    /**
     * Returns if the change may be made.
     *
     * @param version of what is there, as {@link Conditional#answer} was given it
     * @throws ProblemException 412 {@code PRECONDITION_FAILED} if another version is there; nothing was changed
     */
    public void require(String version) {
        String tag = EntityTags.tag(version);
        // Strictly a weak tag matches nothing here. But ours tell states, not bytes, and weak they become where a proxy
        // compresses: whoever
        // reads through one would be told for ever to read again.
        if (tags.isPresent() && !tags.get().hasLike(tag) && !tags.get().hasLike(Accept.cborTag(tag))) {
            throw new ProblemException(
                    HttpStatus.PRECONDITION_FAILED,
                    Codes.PRECONDITION_FAILED,
                    ("The resource has changed since you read it, so this request was not"
                                    + " applied. Its ETag is now %s; read it again before you retry")
                            .formatted(tag));
        }
    }
}
