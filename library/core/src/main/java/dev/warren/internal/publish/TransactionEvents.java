package dev.warren.internal.publish;

import static org.postgresql.core.TransactionState.IDLE;
import static org.postgresql.core.TransactionState.OPEN;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.FailPoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events of a transaction whose owner reports its commit, so that they go to the relay without polling the outbox.
 * Use it only on the thread that runs the transaction.
 *
 * <p>A reported commit does not prove that an event is stored. The application may have rolled back to a savepoint, rolled
 * back the connection, or caught an SQL error, after which PostgreSQL answers the commit with a rollback. All three can be
 * ruled out without a round trip. If one cannot, a single query after the commit finds the events that are stored.
 *
 * <p>That query follows the commit of a handler, of JPA in Spring Boot, and of an event under a savepoint. To notice a
 * rollback without it, Warren sets {@code default_transaction_read_only} until the transaction ends, which makes no
 * transaction read-only.
 */
public final class TransactionEvents implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TransactionEvents.class);

    /**
     * Set for the rest of the transaction, because PostgreSQL notifies the driver when it reverts. It affects only
     * transactions that begin while it is set, so none. Audit triggers would record a changed {@code application_name}.
     */
    private static final String MARKER = "default_transaction_read_only";

    /** A row that is inserted under a savepoint has the id of a subtransaction. */
    private static final String RETURNING =
            "xmin = pg_current_xact_id()::xid as outside_savepoints, set_config('%s', 'on', true)".formatted(MARKER);

    /** Events beyond this number, or beyond the relay's room in bytes, are left to the outbox's sweep. */
    private static final int MAX_KEPT = 10_000;

    private final Publisher publisher;
    private final Connection connection;
    private final List<Message> messages = new ArrayList<>();
    private long bytes;
    private long firstAt;
    private boolean intact = true;
    private boolean checked;

    TransactionEvents(Publisher publisher, Connection connection) {
        this.publisher = publisher;
        this.connection = connection;
    }

    /** Stores a message in the outbox, and keeps it for {@link #relay}. */
    void insert(Message message, Instant now) throws SQLException {
        firstAt = messages.isEmpty() ? System.nanoTime() : firstAt;
        intact &= hasMarker(messages.isEmpty() ? "off" : "on");
        intact &= publisher.checks.insert(connection, message, now, RETURNING);
        bytes += message.body().length;
        if (messages.size() < MAX_KEPT && bytes <= MessageSize.room()) {
            messages.add(message);
        }
    }

    /**
     * Reports that the commit is the next statement on the connection. Do not call it if application code may still run
     * before the commit. Never blocks.
     */
    public void beforeCommit() {
        close();
        checked = messages.isEmpty() || (hasMarker("on") && driverReports(it -> it.getTransactionState() == OPEN));
    }

    /** Reports the commit, before the connection is released. Never blocks. */
    public void afterCommit() {
        // A framework also reports commits that did not include this connection, such as those of another database.
        checked &= driverReports(it -> it.getTransactionState() == IDLE);
        relay();
    }

    /** Relays the events after the connection has committed. */
    void relay() {
        if (!messages.isEmpty()) {
            FailPoint.AFTER_CALLERS_COMMIT.reached();
            boolean isFresh = System.nanoTime() - firstAt < publisher.commits.freshFor.toNanos();
            if (intact && checked && isFresh) {
                publisher.relay.send(messages);
            } else {
                publisher.commits.relayIfCommitted(messages);
            }
        }
    }

    /** Stops collecting the connection's events. Call it however the transaction ends. */
    @Override
    public void close() {
        publisher.reported.remove(connection, this);
    }

    private boolean hasMarker(String value) {
        return driverReports(it -> value.equals(it.getParameterStatus(MARKER)));
    }

    /** Returns false also if the connection is closed or a wrapper hides the driver. */
    private boolean driverReports(Predicate<BaseConnection> state) {
        try {
            return !connection.isClosed()
                    && connection.isWrapperFor(BaseConnection.class)
                    && state.test(connection.unwrap(BaseConnection.class));
        } catch (SQLException e) {
            log.debug("The state of the transaction is unknown, so the outbox is checked: {}", e.getMessage());
            return false;
        }
    }
}
