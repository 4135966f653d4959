package dev.warren.micronaut;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.saga.SagaDefinition;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/** Where the events and sagas of a {@link WarrenTemplate} go: to the database, or into memory if Warren is disabled. */
interface Backend {

    String ENABLED = "warren.enabled";

    /** Blocks until the template can be used. */
    void start(WarrenBuilder service) throws InterruptedException;

    /** Blocks until {@link #start} has returned on another thread. */
    void awaitStart();

    void publish(Object event, Map<String, String> headers);

    UUID publishAt(Instant due, Object event, Map<String, String> headers);

    boolean cancel(UUID id);

    <T> boolean startSaga(SagaDefinition<T> saga, T data);

    boolean cancelSaga(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart);

    Warren warren();

    static IllegalArgumentException unknown(SagaDefinition<?> saga) {
        return new IllegalArgumentException(
                "The application has no saga \"%s\". Declare its SagaDefinition as a bean".formatted(saga.name()));
    }

    static IllegalStateException notStarted() {
        return new IllegalStateException("Warren has not started yet; it starts after all beans are initialized. "
                + "Do not use WarrenTemplate or Sagas in a constructor or a @PostConstruct method");
    }
}
