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

    private record Key(long transaction, String event) {}

    /** @param types shared with the messages, which wait in memory for the commit and so get a later version too */
    private record Sent(CopyOnWriteArrayList<String> types, List<UUID> rows) {}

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
                new Key(id, event), key -> new Sent(new CopyOnWriteArrayList<>(), new ArrayList<>()));
        if (sent.types().addIfAbsent(type)) {
            for (UUID row : sent.rows()) {
                rewrite(transaction, row, sent.types());
            }
        }
        sent.rows().add(message.id());
        return message.withHeader(VersionsHeader.NAME, sent.types());
    }

    private static void rewrite(Connection transaction, UUID id, List<String> types) throws SQLException {
        String select = "select properties from /*warren.*/outbox where id = ?";
        for (var stored : Sql.select(transaction, select, row -> WireProperties.read(row.bytes("properties")), id)) {
            byte[] properties = WireProperties.write(Headers.with(stored, VersionsHeader.NAME, types));
            Sql.update(transaction, "update /*warren.*/outbox set properties = ? where id = ?", properties, id);
        }
    }
}
