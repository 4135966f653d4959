package dev.warren.edge.problem;

import dev.warren.messaging.UnavailableException;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.BasicHttpAttributes;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.http.server.exceptions.ExceptionHandler;
import io.micronaut.http.server.exceptions.UnsupportedMediaException;
import io.micronaut.http.server.exceptions.response.ErrorContext;
import io.micronaut.http.server.exceptions.response.ErrorResponseProcessor;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns every error response into a problem, including those of the framework. */
@Singleton
final class ProblemResponses implements ErrorResponseProcessor<Problem> {

    private static final Logger log = LoggerFactory.getLogger(ProblemResponses.class);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Problems problems;

    ProblemResponses(Problems problems) {
        this.problems = problems;
    }

    @Override
    public MutableHttpResponse<Problem> processResponse(ErrorContext context, MutableHttpResponse<?> response) {
        HttpRequest<?> request = context.getRequest();
        Throwable thrown = context.getRootCause().orElse(null);
        // Without an exception, the framework's 413 is about the request line or the headers.
        HttpStatus status = response.code() == HttpStatus.REQUEST_ENTITY_TOO_LARGE.getCode()
                ? HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
                : response.status();
        Problem problem = thrown == null ? problems.ofStatus(request, status) : problems.explain(request, thrown);
        return answer(request, response, problem, thrown);
    }

    private static MutableHttpResponse<Problem> answer(
            HttpRequest<?> request, MutableHttpResponse<?> response, Problem problem, @Nullable Throwable thrown) {
        report(request, problem, thrown);
        response.status(problem.status(), problem.title());
        headers(response, problem, thrown);
        @SuppressWarnings("unchecked")
        MutableHttpResponse<Problem> answer = (MutableHttpResponse<Problem>) response;
        return request.getMethod() == HttpMethod.HEAD
                ? answer
                : answer.body(problem.about(SafeValues.cut(request.getPath()))).contentType(Problem.CONTENT_TYPE);
    }

    private static void headers(MutableHttpResponse<?> response, Problem problem, @Nullable Throwable thrown) {
        if (problem.status() == HttpStatus.SERVICE_UNAVAILABLE.getCode()) {
            Duration wait = thrown instanceof UnavailableException known ? known.retryAfter() : RETRY_AFTER;
            response.header(
                    HttpHeaders.RETRY_AFTER,
                    String.valueOf(Math.max(1, wait.plusMillis(999).toSeconds())));
        }
        if (problem.status() == HttpStatus.TOO_MANY_REQUESTS.getCode()
                && !response.getHeaders().contains(HttpHeaders.RETRY_AFTER)) {
            response.header(HttpHeaders.RETRY_AFTER, String.valueOf(RETRY_AFTER.toSeconds()));
        }
        if (thrown instanceof UnsupportedMediaException unknown) {
            response.header(HttpHeaders.ACCEPT, String.join(", ", unknown.getAcceptableContentTypes()));
        }
    }

    /** Logs the service's own failures, but not the caller's mistakes. */
    private static void report(HttpRequest<?> request, Problem problem, @Nullable Throwable thrown) {
        // The route and not the path, and never the problem's detail: both can repeat whatever the caller has sent.
        String asked = request.getMethodName() + " "
                + BasicHttpAttributes.getUriTemplate(request).orElse("(no route)");
        if (thrown instanceof UnavailableException || thrown instanceof ProblemException) {
            // A line for each refusal would add to an overload.
            String reason = thrown instanceof UnavailableException ? thrown.getMessage() : problem.title();
            log.debug("{}: {} was refused: {}", problem.code(), asked, reason);
        } else if (problem.status() == HttpStatus.SERVICE_UNAVAILABLE.getCode()) {
            log.warn("{}: {} was refused: {}", problem.code(), asked, String.valueOf(thrown));
        } else if (problem.status() >= HttpStatus.INTERNAL_SERVER_ERROR.getCode()) {
            log.error("{}: {} failed", problem.code(), asked, thrown);
        }
    }

    /** Handles every other exception, so that it is logged only once. */
    @Singleton
    @Produces(Problem.CONTENT_TYPE)
    static final class AnythingElse implements ExceptionHandler<Throwable, HttpResponse<?>> {

        private final ProblemResponses responses;

        AnythingElse(ProblemResponses responses) {
            this.responses = responses;
        }

        @Override
        @SuppressWarnings("rawtypes")
        public HttpResponse<?> handle(HttpRequest request, Throwable thrown) {
            ErrorContext context = ErrorContext.builder(request).cause(thrown).build();
            return responses.processResponse(context, HttpResponse.serverError());
        }
    }

    /** Adds a problem to an error response that has no body, unless it was forwarded from another service. */
    @ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
    static final class BareErrors implements Ordered {

        private final Problems problems;

        BareErrors(Problems problems) {
            this.problems = problems;
        }

        @ResponseFilter
        void explain(HttpRequest<?> request, MutableHttpResponse<?> response) {
            if (response.code() >= HttpStatus.BAD_REQUEST.getCode()
                    && response.getBody().isEmpty()) {
                answer(request, response, problems.ofStatus(request, response.status()), null);
            }
        }

        @Override
        public int getOrder() {
            return ServerFilterPhase.SECURITY.before();
        }
    }
}
