package dev.warren.messaging.batch;

import org.jetbrains.annotations.ApiStatus;

/** A decider that runs the application's interceptors when it converts some events. These may block. */
@ApiStatus.Internal
public interface InterceptedInputs {

    /** @param handler the name under which the event was consumed */
    boolean isIntercepted(String handler, Object event);
}
