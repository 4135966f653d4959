package dev.warren.internal.decider;

/** A decider that runs the application's interceptors when it converts some events. These may block. */
public interface InterceptedInputs {

    /** @param handler the name under which the event was consumed */
    boolean isIntercepted(String handler, Object event);
}
