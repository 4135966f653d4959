package dev.warren.internal.consume;


import org.apiguardian.api.API;
import static org.apiguardian.api.API.Status.INTERNAL;


/** What the decider of all sagas converts to an input: an event, and the handler name of the saga that consumed it. */
@API(status = INTERNAL)
public record SagaEvent(String handler, Object event) {}
