package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A kind of request, as both sides know it.
 *
 * @param name its wire name and routing key, for example {@code user.lookup.v1}
 */
@API(status = STABLE)
public record Request<Q, A>(String name, Class<Q> question, Class<A> answer) {}
