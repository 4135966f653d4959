package dev.warren.internal.health;

import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The queues that any release of a service has consumed, as {@code warren_queues} records them. */
public record KnownQueues(Participant service, DataSource database, ManagementApi management) {

    /** Returns the queues that this instance consumes. */
    Set<String> consumed() {
        var queues = new HashSet<>(service.routes().queues());
        if (!service.consumes().isEmpty()) {
            queues.addAll(service.queues().keySet());
        }
        return queues;
    }

    /** Records this instance's queues, and returns those that were recorded before. */
    List<String> exchange() throws SQLException {
        String select = "select queue from /*warren.*/warren_queues where service = ?";
        List<String> known = Sql.select(database, select, row -> row.text("queue"), service.name());
        add(consumed().stream()
                .filter(it -> !known.contains(it) && !service.routes().isTemporary(it))
                .toList());
        return known;
    }

    /** Records the queues of releases that did not record them, if the management API is configured. */
    void discover() throws IOException, SQLException, InterruptedException {
        if (!management.isConfigured()) {
            return;
        }
        var found = new ArrayList<String>();
        for (var queue : management.get(management.inVhost("queues") + "?disable_stats=true&columns=name")) {
            String name = queue.path("name").asText();
            if (name.endsWith(".events")
                    && Stream.of(".handler.", ".source.").anyMatch(it -> name.startsWith(service.name() + it))) {
                found.add(name);
            }
        }
        add(found);
    }

    private void add(Collection<String> queues) throws SQLException {
        if (!queues.isEmpty()) {
            String insert = "insert into /*warren.*/warren_queues select ?, unnest(?::text[]) on conflict do nothing";
            var names = new Sql.Values("text", queues.stream().sorted().toArray());
            Sql.transact(database, it -> Sql.update(it, insert, service.name(), names));
        }
    }

    /** An instance that still consumes the queue records it again. */
    void forget(String queue) throws SQLException {
        String delete = "delete from /*warren.*/warren_queues where service = ? and queue = ?";
        Sql.transact(database, it -> Sql.update(it, delete, service.name(), queue));
    }
}
