package dev.warren.internal.decider;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What the consumers, the outbox and the deadlines must know about a restore or a second database. */
public interface RestoreStatus {

    RestoreStatus NONE = queue -> false;

    /** Returns whether a recovery may still deliver events to the queue. */
    boolean lacksEvents(String queue);

    /** Returns false until the instance has looked for a restore, or has given up. */
    default boolean isChecked() {
        return true;
    }

    /** Returns whether the queues may be consumed. It blocks if the broker's marker has to be read first. */
    default boolean mayConsume() {
        return true;
    }

    /** Returns whether delayed events and deadlines must wait. */
    default boolean holdsDelayedEvents() {
        return false;
    }

    /** Returns why the queues are held, or null. */
    default @Nullable String holdReason() {
        return null;
    }

    /** Blocks until it is known whether the queues are held. */
    default void awaitDecision(Duration timeout) throws InterruptedException {}

    /** @throws IllegalStateException if the queues are held until an operator decides */
    default void requireNoHold() {}

    /** The database that returns may be another one. */
    default void databaseIsUnavailable() {}
}
