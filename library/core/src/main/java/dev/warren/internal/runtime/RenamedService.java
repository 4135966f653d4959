package dev.warren.internal.runtime;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over what a service has left under its former name: waiting retries, parked dead letters, and the record of its
 * queues, which health then reports while they have messages. Call it before the outbox is swept.
 */
record RenamedService(Participant service, DataSource database) {

    private static final Logger log = LoggerFactory.getLogger(RenamedService.class);
    private static final int BATCH = 500;

    /** Only tables with a single registration show which service has had a name. */
    private static final String FORMER_NAMES = """
            select distinct service from /*warren.*/warren_queues
            where service <> ? and not exists (select from /*warren.*/warren_services where name <> ?)""";

    private static final String RUNNING =
            InstanceDeclarations.ALIVE + " and not is_stopped and service = ? limit 1";

    /** It also makes a second instance wait, which then finds nothing to take over. */
    private static final String TAKE_QUEUES = "delete from /*warren.*/warren_queues where service = ? returning queue";

    private static final String ADD_QUEUES =
            "insert into /*warren.*/warren_queues select ?, unnest(?::text[]) on conflict do nothing";

    private static final String RETRIES =
            "select id, routing_key, properties from /*warren.*/outbox where exchange = ? limit ? for update";

    private static final String MOVE_RETRY =
            "update /*warren.*/outbox set exchange = ?, routing_key = ?, properties = ? where id = ?";

    private static final String COPY_INBOX_ROW = """
            insert into /*warren.*/inbox (message_id, handled_at)
            select ?::uuid, handled_at from /*warren.*/inbox where message_id = ? on conflict do nothing""";

    /** The hash is that of {@link Recipient#bodyHash}. A message may already be parked under both names. */
    private static final String MOVE_DEAD_LETTERS = """
            with renamed as (
                select id, message_id, label, case when strpos(label, '/') = 0 then body_hash
                    else sha256(convert_to(label || ' ', 'UTF8') || body) end as new_hash
                from (select id, message_id, body, body_hash, ?::text || substr(handler, length(?::text) + 1) as label
                      from /*warren.*/dead_letters
                      where status = 'PARKED' and split_part(handler, '/', 1) = ?) as parked)
            update /*warren.*/dead_letters as letter
            set handler = label, body_hash = new_hash, version = letter.version + 1
            from renamed where letter.id = renamed.id and not exists (
                select from /*warren.*/dead_letters as other
                where other.message_id = renamed.message_id and other.body_hash = new_hash and other.id <> renamed.id)""";

    private record Retry(UUID id, String queue, BasicProperties properties) {}

    /** Returns why the service must not start yet, or nothing once it has taken over. */
    List<String> takeOver() throws SQLException {
        String name = service.name();
        for (String former : Sql.select(database, FORMER_NAMES, row -> row.text("service"), name, name)) {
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
        Sql.update(transaction, ADD_QUEUES, service.name(), new Sql.Values("text", queues.toArray()));
        Sql.update(transaction, MOVE_DEAD_LETTERS, service.name(), old.name(), old.name());
        Sql.Reader<Retry> reader =
                row -> new Retry(row.id("id"), row.text("routing_key"), WireProperties.read(row.bytes("properties")));
        List<Retry> retries;
        do {
            retries = Sql.select(transaction, RETRIES, reader, old.ownExchange(), BATCH);
            for (Retry retry : retries) {
                move(old, retry, transaction);
            }
        } while (!retries.isEmpty());
        // An existing queue of the application is still consumed, under the new name.
        return queues.stream().filter(it -> it.startsWith(old.name() + ".")).toList();
    }

    private void move(Participant old, Retry retry, Connection transaction) throws SQLException {
        Recipient from = Recipient.of(old, retry.properties());
        var to = new Recipient(service, from.name());
        // Without the header, the message is for all handlers of its queue.
        BasicProperties properties = Headers.of(retry.properties()).containsKey(Recipient.HEADER)
                ? to.address(retry.properties())
                : retry.properties();
        String queue = retry.queue().startsWith(old.name() + ".")
                ? service.name() + retry.queue().substring(old.name().length())
                : retry.queue();
        Sql.update(
                transaction, MOVE_RETRY, service.ownExchange(), queue, WireProperties.write(properties), retry.id());
        if (from.name() != null) {
            // The inbox ids of a named handler depend on the service's name, and must still show what was handled.
            var ids = new ArrayList<UUID>(Predecessors.ids(properties));
            String id = String.valueOf(properties.getMessageId());
            if (Predecessors.isId(id)) {
                ids.add(UUID.fromString(id));
            }
            for (UUID message : ids) {
                Sql.update(transaction, COPY_INBOX_ROW, to.inboxId(message), from.inboxId(message));
            }
        }
    }
}
