package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Who answers a kind of request. */
@API(status = STABLE)
public record Answer<Q, A>(Request<Q, A> request, Handler<Q, A> handler) {}
