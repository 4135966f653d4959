package dev.warren.payments.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.body.ByteBody;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.web.router.RouteAttributes;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Applies the usual limit of all services to the body of every request but a webhook. The server has only
 * one limit, which must fit webhooks. If an operator configures another limit, that one applies to all requests.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@Requires(property = "micronaut.server.max-request-size", value = "1MB")
final class SmallBodies implements Ordered {
    private static final int LIMIT = 65_536;

    /** A body that is compressed or sent in chunks has no declared length, so it is measured. */
    @RequestFilter
    CompletionStage<HttpRequest<?>> limit(HttpRequest<?> request) {
        if (request.getPath().equals(StripeWebhookController.PATH)
                || !(request instanceof ServerHttpRequest<?> received)) {
            return CompletableFuture.completedFuture(request);
        }
        OptionalLong length = received.byteBody().expectedLength();
        if (length.isPresent() || RouteAttributes.getRouteMatch(request).isEmpty()) {
            requireSmall(length.orElse(0));
            return CompletableFuture.completedFuture(request);
        }
        return received.byteBody()
                .split(ByteBody.SplitBackpressureMode.FASTEST)
                .buffer()
                .thenApply(body -> {
                    try (body) {
                        requireSmall(body.length());
                    }
                    return request;
                });
    }

    private static void requireSmall(long length) {
        if (length > LIMIT) {
            throw new ProblemException(
                    HttpStatus.REQUEST_ENTITY_TOO_LARGE,
                    Codes.BODY_TOO_LARGE,
                    "The request body exceeds the limit of 64 KiB. Send a smaller body");
        }
    }

    /** After security, so that the body of a caller without access is not read, and before any filter parses it. */
    @Override
    public int getOrder() {
        return ServerFilterPhase.SECURITY.after() - 1;
    }
}
