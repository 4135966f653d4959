package dev.warren.edge.caching;

import dev.warren.edge.cbor.Accept;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import java.util.Set;

/** Responses for a single resource that carry its version as a strong {@code ETag}. */
public final class Conditional {

    private Conditional() {}

    /**
     * Answers a GET: 304 without a body if {@code If-None-Match} holds the version, otherwise 200.
     *
     * @param version visible ASCII without quotes; never the same for two bodies that differ
     * @throws ProblemException 400 {@code INVALID_VALUE} if the header is not a list of entity tags
     */
    public static <T> MutableHttpResponse<T> answer(HttpRequest<?> request, String version, T body) {
        String tag = EntityTags.tag(version);
        Set<String> known = EntityTags.of(request, HttpHeaders.IF_NONE_MATCH);
        boolean isKnown = EntityTags.match(known, Accept.isTranscoded(request) ? Accept.cborTag(tag) : tag);
        MutableHttpResponse<T> answer = isKnown ? HttpResponse.status(HttpStatus.NOT_MODIFIED) : HttpResponse.ok(body);
        return answer.header(HttpHeaders.ETAG, tag);
    }

    /** Adds the version to a response that shows the resource after a change. */
    public static <T> MutableHttpResponse<T> tagged(MutableHttpResponse<T> answer, String version) {
        return answer.header(HttpHeaders.ETAG, EntityTags.tag(version));
    }
}
