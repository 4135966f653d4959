package dev.warren.internal.consume;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** What the decider of all sagas converts to an input: an event, and the handler name of the saga that consumed it. */
@API(status = INTERNAL)
public record SagaEvent(String handler, Object event) {}
