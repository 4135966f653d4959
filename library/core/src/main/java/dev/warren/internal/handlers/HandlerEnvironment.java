package dev.warren.internal.handlers;

import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Availability;
import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * What handlers need from the rest of the engine.
 *
 * @param transactions for handlers and for the engine's statements around them
 * @param relay takes messages that are committed to the outbox; never blocks
 * @param relayIfCommitted takes messages that a savepoint may have rolled back; never blocks
 */
public record HandlerEnvironment(
        Participant service,
        DataSource database,
        Transactions transactions,
        Machine machine,
        Consumer<List<Message>> relay,
        Consumer<List<Message>> relayIfCommitted) {

    <T> T transact(Sql.Work<T> work) throws SQLException {
        return Availability.call(transactions, work);
    }
}
