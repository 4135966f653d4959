package dev.warren.internal.runtime;

import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over what a service has left under a former name: waiting retries, pauses, and the record of its queues, which
 * health then reports while they have messages. Its inbox, dead letters and held events keep the original name. Call it
 * before the outbox is swept.
 */
record RenamedService(Participant service, DataSource database) {

    private static final Logger log = LoggerFactory.getLogger(RenamedService.class);

    private static final String FORMER_NAMES =
            "select former from /*warren.*/warren_services, unnest(used_names) as former where name = ? and former <> name";

    private static final String RUNNING = InstanceDeclarations.ALIVE + " and not is_stopped and service = ? limit 1";

    /** It also makes a second instance wait, which then finds nothing to take over. */
    private static final String TAKE_QUEUES = "delete from /*warren.*/warren_queues where service = ? returning queue";

    private static final String ADD_QUEUES =
            "insert into /*warren.*/warren_queues select ?, unnest(?::text[]) on conflict do nothing";

    /** The name of an application's queue stays the same, even if it begins with the former name. */
    private static final String MOVE_RETRIES = """
            update /*warren.*/outbox set exchange = ?, routing_key = case
                when starts_with(routing_key, former || '.') and routing_key <> all(?::text[])
                then renamed || substr(routing_key, length(former) + 1) else routing_key end
            from (values (?::text, ?::text)) as given (former, renamed)
            where exchange = ?""";

    /** A decider is paused under the name of its service. */
    private static final String MOVE_PAUSES = """
            with given (former, renamed) as (values (?::text, ?::text)),
            taken as (delete from /*warren.*/warren_pauses using given where service = former returning *)
            insert into /*warren.*/warren_pauses (service, handler, actor, reason, since)
            select renamed, case when handler = former then renamed else handler end, actor, reason, since from taken
            on conflict do nothing""";

    /** Returns why the service must not start yet, or nothing once it has taken over. */
    List<String> takeOver() throws SQLException {
        String name = service.name();
        for (String former : Sql.select(database, FORMER_NAMES, row -> row.text("former"), name)) {
            if (!Sql.select(database, RUNNING, row -> true, former).isEmpty()) {
                return List.of("""
                        TABLES_OF_ANOTHER_SERVICE: %1$s was renamed to %2$s, but still runs, so both would handle each \
                        event. Stop all instances of %1$s first. One that was killed counts as running for 30 \
                        seconds""".formatted(former, name));
            }
            var old = new Participant(former, former, Set.of());
            List<String> queues = Sql.transact(database, transaction -> takeOverFrom(old, transaction));
            if (!queues.isEmpty()) {
                log.warn(
                        "{} was renamed to {}, which has taken over its retries and dead letters. Its queues {} are no"
                                + " longer consumed. Move their messages to the new queues, and delete them",
                        former,
                        name,
                        queues);
            }
        }
        return List.of();
    }

    /** Returns the queues that are left behind. */
    private List<String> takeOverFrom(Participant old, Connection transaction) throws SQLException {
        var queues = new ArrayList<String>(Sql.select(transaction, TAKE_QUEUES, row -> row.text("queue"), old.name()));
        if (queues.isEmpty()) {
            return List.of();
        }
        queues.add(old.deadQueue());
        Set<String> kept = service.routes().queues();
        Sql.update(transaction, ADD_QUEUES, service.name(), new Sql.Values("text", queues.toArray()));
        Sql.update(transaction, MOVE_PAUSES, old.name(), service.name());
        Sql.update(
                transaction,
                MOVE_RETRIES,
                service.ownExchange(),
                new Sql.Values("text", kept.toArray()),
                old.name(),
                service.name(),
                old.ownExchange());
        return queues.stream().filter(it -> !kept.contains(it)).toList();
    }
}
