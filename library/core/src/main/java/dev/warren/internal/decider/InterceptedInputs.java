package dev.warren.internal.decider;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** A decider that runs the application's interceptors when it converts some events. These may block. */
@API(status = INTERNAL)
public interface InterceptedInputs {

    /** @param handler the name under which the event was consumed */
    boolean isIntercepted(String handler, Object event);
}
