/**
 * Forwards a request for another service to one of its instances, so that every service serves the whole API.
 *
 * <p>The most specific path wins. A request that a gateway has already forwarded is not forwarded again. An attempt
 * fails if the connection fails, the instance does not respond in time, or it returns 502, 503 or 504 without
 * {@code WWW-Authenticate}. A retry needs an instance that has not failed the request, or one whose established
 * connection broke. A client can ask for a shorter timeout with {@code X-Envoy-Expected-Rq-Timeout-Ms}, in which the
 * gateway passes the remaining time on.
 *
 * <p>If only some instances of a service declare {@code checksTokens}, a secured gateway uses only those for the paths
 * that would otherwise need an operator.
 *
 * <p>Downloads, WebSockets over HTTP/1.1 and the uploads of a rule with {@code max-upload} are streamed, and may be
 * idle for five minutes. The timeout of such an upload begins after its last byte. A WebSocket or a streamed upload is
 * retried only if no connection was made. Other uploads are forwarded once they are completely in memory. An
 * upload that stalls gets 408, and counts against no instance or circuit breaker.
 *
 * <p>An instance that shuts down leaves the registry first, and serves until no forwarded request has arrived for 1.5
 * seconds, but for at most a quarter of its grace period. A gateway that stalls for longer can return 502 for a POST
 * without an {@code Idempotency-Key}.
 */
@NullMarked
package dev.warren.edge.gateway;

import org.jspecify.annotations.NullMarked;
