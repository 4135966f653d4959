package dev.warren.internal.runtime;

import dev.warren.internal.consume.RequiredOrder;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Maintains the rows of {@code ordered_types} for the handlers of this instance, and deletes those of removed ones. */
final class OrderedTypes implements InstanceDeclarations.Observer {

    private static final String INSERT = "insert into /*warren.*/ordered_types values (?, ?) on conflict do nothing";
    private static final String DELETE = "delete from /*warren.*/ordered_types where type = ?";
    private static final String HAS_QUEUE = "select from /*warren.*/warren_queues where service = ? and queue = ?";

    private final Participant service;
    private final RequiredOrder required;
    private final Clock clock;
    private final Set<String> ordered = new TreeSet<>();
    private final Set<String> unordered = new HashSet<>();

    OrderedTypes(Participant service, List<HandlerDefinition> handlers, RequiredOrder required, Clock clock) {
        this.required = required;
        this.service = service;
        this.clock = clock;
        handlers.forEach(it -> (it.ordered() ? ordered : unordered)
                .add(new Resequencer(service, it.givenName()).orderedType(it.type())));
    }

    List<Declared> declarations() {
        return ordered.stream().map(it -> new Declared(Kind.ORDERED, it)).toList();
    }

    /** A new type needs the broker first: no handler may wait for what its queue has never got. */
    boolean hasNewType(Connection transaction) throws SQLException {
        return !Resequencer.types(transaction).keySet().containsAll(ordered);
    }

    @Override
    public void observe(Connection transaction, Peers peers) throws SQLException {
        Map<String, Instant> stored = Resequencer.types(transaction);

        for (String row : ordered) {
            if (!stored.containsKey(row)) {
                Sql.update(transaction, INSERT, row, clock.instant().truncatedTo(ChronoUnit.MILLIS));
            }
        }
        required.read(transaction, ordered);
        for (var row : new TreeMap<>(stored).entrySet()) {
            if (new Resequencer(service).isOwnType(row.getKey())
                    && !ordered.contains(row.getKey())
                    && isObsolete(transaction, row.getKey(), row.getValue(), peers)) {
                Sql.update(transaction, DELETE, row.getKey());
            }
        }
    }

    private boolean isObsolete(Connection transaction, String row, Instant since, Peers peers) throws SQLException {
        if (unordered.contains(row)) {
            return !peers.isRunning(new Declared(Kind.ORDERED, row));
        }
        String handler = row.contains(" ") ? row.substring(row.indexOf('/') + 1, row.indexOf(' ')) : "";
        String type = row.substring(row.indexOf(' ') + 1);
        if (!since.isBefore(peers.removedBefore())
                || peers.lacking(Kind.HANDLER)
                        .anyMatch(it -> it.name().equals(handler) && it.type().equals(type))) {
            return false;
        }
        // The other types of its handler would wait for this one.
        if (peers.own().stream()
                .anyMatch(it -> it.kind() == Kind.HANDLER && it.name().equals(handler))) {
            return true;
        }
        // A handler that returns to its queue needs the order for its backlog.
        String queue = service.handlerQueue(handler.isEmpty() ? type : handler);
        return !service.consumes().isEmpty()
                && Sql.select(transaction, HAS_QUEUE, it -> true, service.name(), queue)
                        .isEmpty();
    }
}
