package dev.warren.internal.publish;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.internal.support.Versions;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Writes the {@link VersionsHeader} of the events that one transaction publishes in several versions. That a service
 * declares an old version does not prove that it still sends it. Thread-safe.
 */
final class SentVersions {

    private static final int MOST_REMEMBERED = 10_000;

    /** Each message can change the header of all before it, so further ones of a name and subject stay unpaired. */
    private static final int MOST_PAIRED = 200;

    private static final String SELECT =
            "select id, exchange, routing_key, properties, body from /*warren.*/outbox where id = any(?)";

    private static final String UPDATE = """
            update /*warren.*/outbox set properties = (?::bytea[])[array_position(?::uuid[], id)] where id = any(?)""";

    private record Key(long transaction, String event) {}

    /** @param header shared with the messages, which wait in memory for the commit and so get a later value too */
    private record Sent(CopyOnWriteArrayList<String> header, Set<String> types, List<UUID> rows) {}

    private final Set<String> withOtherVersions;
    private final Map<Key, Sent> recent = Collections.synchronizedMap(new LinkedHashMap<Key, Sent>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Sent> eldest) {
            return size() > MOST_REMEMBERED;
        }
    });

    SentVersions(Set<String> declared) {
        withOtherVersions = declared.stream()
                .filter(type -> declared.stream().anyMatch(it -> !it.equals(type) && Versions.areSameEvent(it, type)))
                .collect(Collectors.toSet());
    }

    /** Returns the message to store. */
    Message add(Connection transaction, Message message) throws SQLException {
        String type = message.properties().getType();
        String event = VersionsHeader.key(message.properties());
        if (!withOtherVersions.contains(type) || !type.equals(message.routingKey())) {
            return message;
        }
        long id = Sql.select(transaction, "select txid_current() as id", row -> row.number("id"))
                .getFirst();
        Sent sent = recent.computeIfAbsent(
                new Key(id, event), key -> new Sent(new CopyOnWriteArrayList<>(), new HashSet<>(), new ArrayList<>()));
        boolean isNewType = sent.types().add(type);
        boolean mayBePaired = sent.rows().size() < MOST_PAIRED || sent.header().contains(VersionsHeader.PAIRED);
        if (sent.rows().isEmpty()) {
            sent.header().add(type);
        } else if (isNewType || (sent.types().size() > 1 && mayBePaired)) {
            List<String> header = rewrite(transaction, sent.rows(), message);
            sent.header().clear();
            sent.header().addAll(header);
        }
        sent.rows().add(message.id());
        return message.withHeader(VersionsHeader.NAME, sent.header());
    }

    /** Returns the header that it has stored. It reads the rows, because a savepoint may have rolled some back. */
    private static List<String> rewrite(Connection transaction, List<UUID> rows, Message added) throws SQLException {
        List<Message> stored = Sql.select(
                transaction,
                SELECT,
                row -> new Message(
                        row.id("id"),
                        row.text("exchange"),
                        row.text("routing_key"),
                        WireProperties.read(row.bytes("properties")),
                        row.bytes("body")),
                Sql.ids(rows));
        var all = new ArrayList<Message>(stored);
        all.add(added);
        List<String> header = VersionsHeader.of(all);
        if (!stored.isEmpty()) {
            byte[][] properties = stored.stream()
                    .map(it -> WireProperties.write(Headers.with(it.properties(), VersionsHeader.NAME, header)))
                    .toArray(byte[][]::new);
            Sql.Values ids = Sql.array("uuid", stored, Message::id);
            Sql.update(transaction, UPDATE, new Sql.Values("bytea", properties), ids, ids);
        }
        return header;
    }
}
