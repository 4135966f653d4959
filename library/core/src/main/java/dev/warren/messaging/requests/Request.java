package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Defines a type of request. The caller and the replying service each declare it with the same name.
 *
 * @param name the request's name, which is also its routing key, for example {@code user.lookup.v1}
 * @param question the class of the request body
 * @param answer the class of the reply body
 * @since 0.1.0
 */
@API(status = STABLE)
public record Request<Q, A>(String name, Class<Q> question, Class<A> answer) {}
