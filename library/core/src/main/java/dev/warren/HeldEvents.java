package dev.warren;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.Participant;
import dev.warren.messaging.batch.ServiceRuntime;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.inbox.Inbox;
import dev.warren.messaging.ordering.Turns;
import dev.warren.messaging.outbox.Outbox;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/** The {@linkplain Event#ordered() ordered} events of a consumer that came before their turn. Methods block on the database; thread-safe. */
@API(status = STABLE)
public final class HeldEvents {

    /** An event that others wait for, and since when. It is being retried, is a dead letter with this message id, or has not arrived. */
    public record Awaited(UUID event, Instant since) {}

    private static final String AWAITED = """
            select waits_for::uuid as event, held_at from held_events as held
            where not exists (select from held_events where message_id = held.waits_for) order by held_at limit ?""";

    private final Turns turns;
    private final DataSource database;
    private final ServiceRuntime<?, ?, ?, ?, ?> runtime;
    private final Clock clock;

    HeldEvents(Participant participant, DataSource database, ServiceRuntime<?, ?, ?, ?, ?> runtime, Clock clock) {
        this.turns = new Turns(participant);
        this.database = database;
        this.runtime = runtime;
        this.clock = clock;
    }

    /** What holds others up, the longest wait first. */
    public List<Awaited> awaited(int limit) throws SQLException {
        return Sql.select(database, AWAITED, row -> new Awaited(row.id("event"), row.time("held_at")), limit);
    }

    /** Goes on without an event that will never come, as after a purge of the queue. If it comes all the same, it is taken for a duplicate. */
    public void skip(UUID event) throws SQLException {
        Sql.transact(database, transaction -> new Inbox().insert(transaction, List.of(event), clock.instant()));
        release(event);
    }

    private void release(UUID event) throws SQLException {
        runtime.relay(Sql.transact(database, transaction -> {
            var successors = turns.release(transaction, List.of(event));
            new Outbox().insert(transaction, successors, clock.instant());
            return successors;
        }));
    }

    /** From now on these types are handled in order. A new one needs the broker: nobody may wait for what the queue has never got. */
    void keepOrderOf(Set<String> types, Waits.Task awaitBroker) throws SQLException, InterruptedException {
        var before = Sql.transact(database, Turns::types).keySet();
        var names = new Sql.Values("text", types.toArray());
        if (!before.containsAll(types)) {
            awaitBroker.run();
            String insert = "insert into ordered_types select unnest(?::text[]), ? on conflict do nothing";
            Sql.transact(
                    database,
                    it -> Sql.update(it, insert, names, clock.instant().truncatedTo(ChronoUnit.MILLIS)));
        }
        if (!types.containsAll(before)) {
            Sql.transact(database, it -> Sql.update(it, "delete from ordered_types where type <> all(?)", names));
            for (var awaited : awaited(Integer.MAX_VALUE)) {
                release(awaited.event());
            }
        }
    }
}
