package dev.warren.conformance;

import static java.util.UUID.randomUUID;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

/**
 * One round of work for the {@link Shop}. Each transaction also writes the effects that it must have to the table
 * {@code expected}, so that table is right even if the outcome of a commit is unknown.
 */
record Workload(Warren warren, Round round) {

    enum Round {
        BEFORE_FAULT,
        DURING_FAULT,
        AFTER_FAULT
    }

    /** Runs the work in a transaction, and commits it unless the work throws. */
    interface Transactions {
        void run(Sql.Work<?> work) throws SQLException;
    }

    static final int LARGE_DOCUMENT = 100_000;

    /** The expected effect of the last transaction of a round. */
    static final String LAST_EFFECT = "batch";

    /** Alternates between the two kinds of transaction. */
    void publish(Transactions first, Transactions second) throws SQLException {
        boolean swap = round == Round.AFTER_FAULT;
        Transactions one = swap ? second : first;
        Transactions other = swap ? first : second;
        if (round == Round.DURING_FAULT) {
            // Together far more than the buffers of a socket hold.
            one.run(tx -> documents(tx, 15, 40_000));
        } else {
            one.run(tx -> documents(tx, 1, LARGE_DOCUMENT));
        }
        other.run(this::failures);
        one.run(this::reminders);
        other.run(this::trips);
        UUID account = randomUUID();
        for (int i = 0; i < 4; i++) {
            int number = i;
            (i % 2 == 0 ? one : other).run(tx -> booking(tx, account, number));
        }
        rollBack(one);
        rollBack(other);
        one.run(this::orders);
    }

    private boolean documents(Connection transaction, int count, int length) throws SQLException {
        for (int i = 0; i < count; i++) {
            UUID id = expect(transaction, "document of " + length);
            warren.publish(transaction, new Shop.Document(id, "x".repeat(length)));
        }
        return true;
    }

    private boolean failures(Connection transaction) throws SQLException {
        warren.publish(transaction, new Shop.Flaky(expect(transaction, "retry", "named retry")));
        warren.publish(transaction, new Shop.Poison(expect(transaction, "dead letter")));
        return true;
    }

    private boolean reminders(Connection transaction) throws SQLException {
        Instant due = Instant.now().plusSeconds(3);
        warren.publishAt(due, transaction, new Shop.Reminder(expect(transaction, "delayed"), due));
        Instant later = due.plusSeconds(3600);
        return warren.cancel(transaction, warren.publishAt(later, transaction, new Shop.Reminder(randomUUID(), later)));
    }

    private boolean trips(Connection transaction) throws SQLException {
        UUID paid = expect(transaction, "reserved", "trip ended");
        UUID declined = expect(transaction, "reserved", "released", "trip cancelled");
        warren.startSaga(transaction, Shop.TRIP, new Shop.Trip(paid, true));
        return warren.startSaga(transaction, Shop.TRIP, new Shop.Trip(declined, false));
    }

    private boolean booking(Connection transaction, UUID account, int number) throws SQLException {
        warren.publish(transaction, new Shop.Booked(account, expect(transaction, "ordered"), number));
        return true;
    }

    private boolean orders(Connection transaction) throws SQLException {
        for (int i = 0; i < 8; i++) {
            UUID id = expect(transaction, "default", "concurrent", LAST_EFFECT, "mail");
            warren.publish(transaction, new Shop.Placed(id));
        }
        return true;
    }

    private void rollBack(Transactions transactions) throws SQLException {
        var abort = new IllegalStateException("the application rolls back");
        try {
            transactions.run(tx -> {
                warren.publish(tx, new Shop.Placed(randomUUID()));
                throw abort;
            });
        } catch (IllegalStateException e) {
            if (e != abort) {
                throw e;
            }
        }
    }

    private UUID expect(Connection transaction, String... effects) throws SQLException {
        return expect(transaction, round, effects);
    }

    /** Returns the id of a new event with these effects. */
    static UUID expect(Connection transaction, Round round, String... effects) throws SQLException {
        UUID id = randomUUID();
        try (var insert = transaction.prepareStatement("insert into expected values (?, ?, ?)")) {
            for (String effect : effects) {
                insert.setObject(1, id);
                insert.setString(2, effect);
                insert.setString(3, round.name());
                insert.addBatch();
            }
            insert.executeBatch();
        }
        return id;
    }

    /** A transaction that the application manages with plain JDBC. It leaves the connection's mode as it was. */
    static void inOwnTransaction(Connection connection, Sql.Work<?> work) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            work.in(connection);
            connection.commit();
        } catch (SQLException | RuntimeException e) {
            try {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
        connection.setAutoCommit(autoCommit);
    }
}
