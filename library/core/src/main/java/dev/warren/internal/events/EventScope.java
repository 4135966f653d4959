package dev.warren.internal.events;

/**
 * A decider's key that becomes part of the ids of its events. Ids are derived from subject, type, sequence and time, so
 * two instances that publish about the same subject in one batch would otherwise produce the same id.
 */
public interface EventScope {

    String scope();
}
