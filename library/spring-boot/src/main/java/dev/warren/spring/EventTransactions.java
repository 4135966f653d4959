package dev.warren.spring;

import dev.warren.internal.jdbc.ChainedTransactions;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The transactions in which events are handled, unless a listener declares other attributes.
 *
 * @param awaitStart blocks until the template can be used
 */
record EventTransactions(ApplicationTransactions application, Runnable awaitStart) implements ChainedTransactions {

    @Override
    public void run(Sql.Work<?> events) {
        awaitStart.run();
        application.handle(application.required(), events);
    }

    @Override
    public boolean acceptsConnection() {
        return application.hasPlainManager();
    }

    @Override
    public void runOn(Connection connection, Sql.Work<?> events, Runnable endsWithCommit) {
        application.withConnection(
                connection,
                () -> run(transaction -> {
                    Object result = events.in(transaction);
                    TransactionSynchronizationManager.registerSynchronization(new OwnCallbacksOnly(endsWithCommit));
                    return result;
                }));
    }

    /** After a chained commit, a callback of the application would write in the next message's transaction. */
    private record OwnCallbacksOnly(Runnable then) implements TransactionSynchronization {

        @Override
        public void beforeCompletion() {
            if (TransactionSynchronizationManager.getSynchronizations().stream()
                    .allMatch(ApplicationTransactions::isOwn)) {
                then.run();
            }
        }
    }
}
