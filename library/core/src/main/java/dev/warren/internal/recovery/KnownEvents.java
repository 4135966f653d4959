package dev.warren.internal.recovery;

import dev.warren.internal.consume.Recipient;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Finds the events that the database accounts for, during one comparison. Not thread-safe. */
final class KnownEvents {

    static final int MOST_RETRIES = 200_000;

    /** Scalar subqueries use the indexes, whatever the planner assumes about the tables after a restore. */
    private static final String NOT_HANDLED_OR_HELD = """
            select id from unnest(?::uuid[]) as id
            where coalesce((select false from /*warren.*/inbox where message_id = id),
                           (select false from /*warren.*/held_events where message_id = id::text), true)""";

    /** Only the audit log has the id of a dead letter that was erased, or that an operator gave another id. */
    private static final String LETTERS = """
            select message_id, handler from /*warren.*/dead_letters where message_id in (select unnest(?::text[]))
            union all
            select audit.message_id, handler
            from /*warren.*/dead_letter_audit as audit left join /*warren.*/dead_letters as letter on letter.id = dead_letter_id
            where action in ('ERASED', 'EDITED') and audit.message_id in (select unnest(?::text[]))""";

    private record Letter(String messageId, @Nullable String handler) {}

    private final Participant service;
    private final DataSource database;
    private final Set<UUID> retries = new HashSet<>();

    /** Reads the inbox ids of the retries and other copies that wait in the outbox. */
    KnownEvents(Participant service, DataSource database) throws SQLException {
        this.service = service;
        this.database = database;
        List<UUID> page = List.of(new UUID(0, 0));
        while (!page.isEmpty() && hasAllRetries()) {
            page = Sql.select(
                    database, OutboxTable.PAGE_OF_COPIES, this::addRetry, service.ownExchange(), page.getLast());
        }
    }

    private UUID addRetry(Row row) throws SQLException {
        var properties = WireProperties.read(row.bytes("properties"));
        Candidate.uuid(properties.getMessageId())
                .ifPresent(it -> retries.add(Recipient.of(service, properties).inboxId(it)));
        return row.id("id");
    }

    boolean hasAllRetries() {
        return retries.size() < MOST_RETRIES;
    }

    /** Returns the candidates that are not handled, being retried, held or dead letters of any status. */
    List<Candidate> remove(List<Candidate> candidates) throws SQLException {
        var left = new ArrayList<>(candidates);
        left.removeIf(it -> retries.contains(it.inboxId()));
        if (!left.isEmpty()) {
            var ids = Sql.array("uuid", left, Candidate::inboxId);
            var absent = new HashSet<>(Sql.select(database, NOT_HANDLED_OR_HELD, row -> row.id("id"), ids));
            left.removeIf(it -> !absent.contains(it.inboxId()));
        }
        if (!left.isEmpty()) {
            var ids = Sql.array("text", left, it -> it.id().toString());
            var letters = Sql.select(
                            database, LETTERS, row -> new Letter(row.text("message_id"), row.text("handler")), ids, ids)
                    .stream()
                    .collect(Collectors.groupingBy(Letter::messageId));
            left.removeIf(it -> letters.getOrDefault(it.id().toString(), List.of()).stream()
                    .anyMatch(letter -> isOf(letter, it.subscriber().recipient())));
        }
        return left;
    }

    private static boolean isOf(Letter letter, Recipient recipient) {
        return letter.handler() == null || letter.handler().equals(recipient.label());
    }

    Map<UUID, Instant> erased(Collection<UUID> subjects) throws SQLException {
        return subjects.isEmpty() ? Map.of() : Sql.transact(database, it -> Erasures.times(it, subjects));
    }
}
