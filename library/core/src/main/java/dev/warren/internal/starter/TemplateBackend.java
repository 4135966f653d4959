package dev.warren.internal.starter;

import dev.warren.Warren;
import dev.warren.saga.SagaDefinition;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/** Where the events and sagas of a starter's template go: to the database, or into memory if Warren is disabled. */
public interface TemplateBackend {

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
        return new IllegalStateException("Warren has not started yet; it starts after all beans are initialized. Do not"
                + " use WarrenTemplate or Sagas in a constructor or a @PostConstruct method, but in an"
                + " ApplicationRunner or a startup listener");
    }
}
