package dev.warren.micronaut;

import dev.warren.WarrenBuilder;
import dev.warren.internal.starter.TemplateBackend;

/** Where the events and sagas of a {@link WarrenTemplate} go: to the database, or into memory if Warren is disabled. */
interface Backend extends TemplateBackend {

    String ENABLED = "warren.enabled";

    /** Blocks until the template can be used. */
    void start(WarrenBuilder service);

    /** Blocks until {@link #start} has returned on another thread. */
    void awaitStart();
}
