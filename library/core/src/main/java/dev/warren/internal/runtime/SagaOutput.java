package dev.warren.internal.runtime;

import dev.warren.internal.handlers.CurrentInvocation;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.saga.SagaTransactions;
import dev.warren.internal.saga.StoredSaga;
import dev.warren.messaging.PublishedEvent;
import java.sql.Connection;
import java.sql.SQLException;

/** Publishes the events of a saga that changes in the caller's transaction, and announces its deadline. */
public record SagaOutput(Publisher publisher, CurrentInvocation invocation, Runnable onDeadline)
        implements SagaTransactions.Outgoing {

    @Override
    public void publish(Connection transaction, StoredSaga from, PublishedEvent event) throws SQLException {
        publisher.publish(
                transaction, from.key(), message -> from.address(event.sequence(), message), event, invocation.get());
    }

    @Override
    public void expectDeadline() {
        onDeadline.run();
    }
}
