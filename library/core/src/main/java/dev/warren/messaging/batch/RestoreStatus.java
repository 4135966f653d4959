package dev.warren.messaging.batch;

import org.jetbrains.annotations.ApiStatus;

/** What the deadlines of sagas must know about a restore, which may have undone their replies. Never blocks. */
@ApiStatus.Internal
public interface RestoreStatus {

    RestoreStatus NONE = queue -> false;

    /** Returns whether a recovery may still deliver events to the queue. */
    boolean lacksEvents(String queue);

    /** Returns false until the instance has looked for a restore, or has given up. */
    default boolean isChecked() {
        return true;
    }
}
