package dev.warren.edge.gateway;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.tracing.RequestContext;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.body.AvailableByteBody;
import io.micronaut.http.body.ByteBody;
import io.micronaut.http.body.stream.BodySizeLimits;
import java.io.EOFException;
import java.util.Set;

/** What the caller is told: what the owner answers, or why it does not. Pure. */
final class Answers {

    private static final Set<Integer> WITHOUT_BODY = Set.of(204, 304);
    private static final Set<Integer> UNWELL = Set.of(502, 503, 504);

    /** The caller has it from this service already. */
    private static final Set<String> SAID_ANEW = Headers.caseless(RequestContext.REQUEST_ID_HEADER);

    private Answers() {}

    /** Whether another instance might do better. One that asks for another token is well. */
    static boolean isUnwell(HttpResponse<?> response) {
        return UNWELL.contains(response.code()) && !response.getHeaders().contains(HttpHeaders.WWW_AUTHENTICATE);
    }

    /** As it is, but for what is about the connection only. The body streams. */
    static MutableHttpResponse<?> of(ServerHttpRequest<?> request, ByteBodyHttpResponse<?> response) {
        MutableHttpResponse<?> answer = HttpResponse.status(response.code(), response.reason());
        Headers.pass(response.getHeaders(), answer.getHeaders(), SAID_ANEW);
        if (request.getMethod() == HttpMethod.HEAD || WITHOUT_BODY.contains(response.code())) {
            response.close();
            return answer;
        }
        return answer.body(ready(request, response));
    }

    /**
     * A body that gives nothing before it is asked to. One that streams may have begun already, and the server, when it is on the same event
     * loop, is not prepared for that.
     */
    private static ByteBody ready(ServerHttpRequest<?> request, ByteBodyHttpResponse<?> response) {
        ByteBody body = response.byteBody();
        return body instanceof AvailableByteBody
                ? body
                : request.byteBodyFactory()
                        .adapt(
                                body.toReadBufferPublisher(),
                                BodySizeLimits.UNLIMITED,
                                response.getHeaders(),
                                () -> Upstream.drop(response));
    }

    /** More than its route lets pass. */
    static ProblemException tooMany() {
        return new ProblemException(
                HttpStatus.TOO_MANY_REQUESTS,
                "TOO_MANY_REQUESTS",
                "The rate limit of this route is exceeded. Try again in a second");
    }

    static ProblemException tooLarge(long most) {
        return new ProblemException(
                HttpStatus.REQUEST_ENTITY_TOO_LARGE,
                Codes.BODY_TOO_LARGE,
                "The request body exceeds the limit of %s bytes for this route. Send a smaller body".formatted(most));
    }

    /** Nobody was asked, or reached. */
    static ProblemException away(String service) {
        return new ProblemException(
                HttpStatus.SERVICE_UNAVAILABLE,
                Codes.NO_INSTANCE,
                "No instance of " + service + " is reachable, and nothing was changed. Try again in a few seconds");
    }

    /** Somebody was asked, and no answer came of it. */
    static ProblemException brokenOff(String service) {
        return new ProblemException(
                HttpStatus.BAD_GATEWAY,
                Codes.BAD_GATEWAY,
                "The connection to " + service + " failed, but the request may have been processed. Check"
                        + " its result before you send it again");
    }

    /** A caller that broke off within its request is no failure of ours, and hears nothing of it. */
    static Throwable unread(Throwable thrown) {
        return thrown instanceof EOFException
                ? new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.MALFORMED_REQUEST,
                        "The request body is incomplete. Send the whole body")
                : thrown;
    }

    /** Somebody was asked and has not answered yet. */
    static ProblemException late(String service) {
        return new ProblemException(
                HttpStatus.GATEWAY_TIMEOUT,
                Codes.GATEWAY_TIMEOUT,
                service
                        + " did not respond in time, but may still process the request."
                        + " Check its result before you send it again");
    }
}
