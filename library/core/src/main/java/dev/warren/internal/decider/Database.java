package dev.warren.internal.decider;

import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.ServiceContext;
import dev.warren.internal.events.Machine;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.publish.LastPublish;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;

/** The service's database and the runtime's own tables in it. */
public record Database(
        Transactions transactions, Inbox inbox, Outbox outbox, CrashCounters suspects, LastPublish publishing) {

    public static Database of(Transactions transactions) {
        return new Database(transactions, new Inbox(), new Outbox(), new CrashCounters(), new LastPublish());
    }

    <T> T run(Sql.Work<T> work) throws SQLException {
        return Availability.call(transactions, work);
    }

    /** Runs work that uses the states. If they allow it, its statements can be {@linkplain Sql#defer deferred}. */
    <T> T run(States<?, ?, ?> states, Sql.Work<T> work) throws SQLException {
        return states.isPipelined() ? Availability.callPipelined(transactions, work) : run(work);
    }

    public ServiceContext contextOf(Participant service, Machine machine, Outgoing relay) {
        return new ServiceContext(service, transactions, inbox, outbox, suspects, machine, relay);
    }
}
