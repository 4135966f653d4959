package dev.warren.payments.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;

/**
 * Applies the usual limit of all services to the declared length of every request but a webhook. The server has only
 * one limit, which must fit webhooks. If an operator configures another limit, that one applies to all requests.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@Requires(property = "micronaut.server.max-request-size", value = "1MB")
final class SmallBodies {
    private static final int LIMIT = 65_536;

    @RequestFilter
    void limit(HttpRequest<?> request) {
        if (request.getContentLength() > LIMIT && !request.getPath().equals(StripeWebhookController.PATH)) {
            throw new ProblemException(
                    HttpStatus.REQUEST_ENTITY_TOO_LARGE,
                    Codes.BODY_TOO_LARGE,
                    "The request body exceeds the limit of 64 KiB. Send a smaller body");
        }
    }
}
