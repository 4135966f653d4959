package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A request type together with the handler that replies to it.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public record Answer<Q, A>(Request<Q, A> request, Handler<Q, A> handler) {}
