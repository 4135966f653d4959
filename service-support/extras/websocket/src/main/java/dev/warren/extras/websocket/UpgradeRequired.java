package dev.warren.extras.websocket;

import dev.warren.edge.feed.Feed;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;

/** Explains the refusal of a plain HTTP request for the socket, as from a proxy that drops {@code Upgrade}. */
@ServerFilter("/events/socket")
@Requires(beans = Feed.class)
final class UpgradeRequired implements Ordered {

    @RequestFilter
    void check(HttpRequest<?> request) {
        if (!request.getHeaders().contains(HttpHeaders.UPGRADE)) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    Codes.MALFORMED_REQUEST,
                    "This path is a WebSocket endpoint. Connect with ws:// and make sure that"
                            + " proxies forward the Upgrade header, or use GET /events instead");
        }
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.SECURITY.after();
    }
}
