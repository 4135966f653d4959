package dev.warren.messaging.requests;

/**
 * Defines a type of request. The caller and the replying service each declare it with the same name.
 *
 * @param name the request's name, which is also its routing key, for example {@code user.lookup.v1}
 * @param question the class of the request body
 * @param answer the class of the reply body
 * @since 0.1.0
 */
public record Request<Q, A>(String name, Class<Q> question, Class<A> answer) {}
