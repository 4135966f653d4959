package dev.warren;

import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.batch.Envelopes;
import dev.warren.messaging.handlers.CurrentInvocation;
import dev.warren.messaging.outbox.Publisher;
import dev.warren.saga.store.SagaKey;
import dev.warren.saga.store.SagaTransactions;
import dev.warren.saga.store.StoredSaga;
import java.sql.Connection;
import java.sql.SQLException;

/** Publishes the events of a saga that changes in the caller's transaction, and announces its deadline. */
record SagaOutput(Publisher publisher, CurrentInvocation invocation, Runnable onDeadline)
        implements SagaTransactions.Outgoing {

    @Override
    public void publish(Connection transaction, SagaKey from, PublishedEvent event) throws SQLException {
        publish(transaction, from, (sequence, message) -> message, event);
    }

    @Override
    public void publish(Connection transaction, StoredSaga from, PublishedEvent event) throws SQLException {
        publish(transaction, from.key(), from, event);
    }

    private void publish(Connection transaction, SagaKey from, Envelopes envelopes, PublishedEvent event)
            throws SQLException {
        publisher.publish(
                transaction, from, message -> envelopes.address(event.sequence(), message), event, invocation.get());
    }

    @Override
    public void expectDeadline() {
        onDeadline.run();
    }
}
