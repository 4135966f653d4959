package dev.warren.messaging.requests;

/**
 * A request type together with the handler that replies to it.
 *
 * @since 0.1.0
 */
public record Answer<Q, A>(Request<Q, A> request, Handler<Q, A> handler) {}
