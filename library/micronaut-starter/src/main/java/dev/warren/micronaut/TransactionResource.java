package dev.warren.micronaut;

import io.micronaut.transaction.TransactionStatus;
import java.sql.Connection;
import java.sql.SQLException;

/** What a transaction manager's transactions run on: a JDBC connection, or a Hibernate session that has one. */
interface TransactionResource {

    Connection connection(TransactionStatus<?> status);

    /** Returns false for the status of a method that only supports a transaction and has none. */
    boolean isActive(TransactionStatus<?> status) throws SQLException;

    boolean isReadOnly(TransactionStatus<?> status) throws SQLException;

    /** Returns whether a commit would roll back, which the manager would not report. */
    boolean isRollbackOnly(TransactionStatus<?> status);

    /** Returns whether the commit itself may still run statements and application code. */
    boolean defersWrites();

    void flush(TransactionStatus<?> status);

    /** Forgets the changes that a rollback to a savepoint has undone. */
    void clear(TransactionStatus<?> status);

    /** The resource of Micronaut Data JDBC. */
    final class Jdbc implements TransactionResource {

        @Override
        public Connection connection(TransactionStatus<?> status) {
            return (Connection) status.getConnection();
        }

        @Override
        public boolean isActive(TransactionStatus<?> status) throws SQLException {
            return !connection(status).getAutoCommit();
        }

        @Override
        public boolean isReadOnly(TransactionStatus<?> status) throws SQLException {
            return status.getTransactionDefinition().isReadOnly().orElse(false)
                    && connection(status).isReadOnly();
        }

        @Override
        public boolean isRollbackOnly(TransactionStatus<?> status) {
            return status.isRollbackOnly();
        }

        @Override
        public boolean defersWrites() {
            return false;
        }

        @Override
        public void flush(TransactionStatus<?> status) {}

        @Override
        public void clear(TransactionStatus<?> status) {}
    }
}
