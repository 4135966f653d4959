package dev.warren;

import dev.warren.internal.handlers.Invocation;
import dev.warren.internal.publish.Publisher;
import dev.warren.messaging.MessageMetadata;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** A transactional handler's view of its invocation. */
record HandlerTransaction(Invocation invocation, Publisher publisher, Sagas sagas, Warren warren)
        implements Warren.Transaction {

    @Override
    public Connection connection() {
        return Objects.requireNonNull(invocation.transaction(), "A non-transactional handler has no connection");
    }

    @Override
    public MessageMetadata message() {
        return invocation.message();
    }

    @Override
    public <T> boolean startSaga(SagaDefinition<T> saga, T data) throws SQLException {
        return publisher.checked(connection(), it -> sagas.start(it, saga, data, invocation));
    }

    @Override
    public void publish(Object event) throws SQLException {
        publish(event, Map.of());
    }

    @Override
    public void publish(Object event, Map<String, String> headers) throws SQLException {
        publisher.publish(connection(), event, headers, invocation);
    }

    @Override
    public UUID publishAt(Instant due, Object event) throws SQLException {
        return publishAt(due, event, Map.of());
    }

    @Override
    public UUID publishAt(Instant due, Object event, Map<String, String> headers) throws SQLException {
        return publisher.publishAt(due, connection(), event, headers, invocation);
    }
}
