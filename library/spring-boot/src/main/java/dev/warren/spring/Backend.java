package dev.warren.spring;

import dev.warren.internal.starter.TemplateBackend;

/** Where the events of a {@link WarrenTemplate} go: to the outbox, or into memory if Warren is disabled. */
sealed interface Backend extends TemplateBackend permits OutboxBackend, RecordingBackend {

    /** Can be called again after {@link #stop}. */
    void start();

    void stop();

    /** Returns whether the event's class is one that the application publishes; false until Warren has started. */
    boolean publishes(Object event);

    /** Publishes in the current transaction, or in a new one if that has already ended. */
    void publishInCurrentOrNext(Object event);
}
