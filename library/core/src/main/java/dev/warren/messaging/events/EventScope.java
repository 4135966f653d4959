package dev.warren.messaging.events;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/**
 * A decider's key that becomes part of the ids of its events. Ids are derived from subject, type, sequence and time, so
 * two instances that publish about the same subject in one batch would otherwise produce the same id.
 */
@API(status = INTERNAL)
public interface EventScope {

    String scope();
}
