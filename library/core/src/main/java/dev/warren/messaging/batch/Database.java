package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.consume.ServiceContext;
import dev.warren.messaging.database.Availability;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.inbox.Inbox;
import dev.warren.messaging.inbox.Suspects;
import dev.warren.messaging.outbox.Outbox;
import dev.warren.messaging.outbox.OutboxSweep;
import dev.warren.messaging.outbox.Publishing;
import dev.warren.messaging.time.Machine;
import java.sql.SQLException;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;

/** The service's database and the runtime's own tables in it. */
@API(status = INTERNAL)
public record Database(
        Transactions transactions, Inbox inbox, Outbox outbox, Suspects suspects, Publishing publishing) {

    public static Database of(Transactions transactions) {
        return new Database(transactions, new Inbox(), new Outbox(), new Suspects(), new Publishing());
    }

    <T> T run(Sql.Work<T> work) throws SQLException {
        return Availability.call(transactions, work);
    }

    /** Runs work that uses the states. If they allow it, its statements can be {@linkplain Sql#defer deferred}. */
    <T> T run(States<?, ?, ?> states, Sql.Work<T> work) throws SQLException {
        return states.isPipelined() ? Availability.callPipelined(transactions, work) : run(work);
    }

    @ApiStatus.Internal
    public ServiceContext contextOf(Participant service, Machine machine, OutboxSweep sweep) {
        return new ServiceContext(
                service, transactions, inbox, outbox, suspects, machine, sweep::relay, sweep::claimAt);
    }
}
