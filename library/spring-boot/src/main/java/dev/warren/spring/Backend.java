package dev.warren.spring;

import dev.warren.Warren;
import dev.warren.saga.SagaDefinition;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/** Where the events of a {@link WarrenTemplate} go: to the outbox, or into memory if Warren is disabled. */
sealed interface Backend permits OutboxBackend, RecordingBackend {

    /** Can be called again after {@link #stop}. */
    void start();

    void stop();

    /** Returns whether the event's class is one that the application publishes; false until Warren has started. */
    boolean publishes(Object event);

    void publish(Object event, Map<String, String> headers);

    /** Publishes in the current transaction, or in a new one if that has already ended. */
    void publishInCurrentOrNext(Object event);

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
        return new IllegalStateException(
                "Warren has not started yet; it starts after all beans are initialized. "
                        + "Do not publish or use Sagas in a constructor or a @PostConstruct method, but in an ApplicationRunner");
    }
}
