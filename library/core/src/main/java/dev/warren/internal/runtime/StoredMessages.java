package dev.warren.internal.runtime;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.runtime.WaitingMessage.Kind;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the messages in the outbox, the held events and the subjects of dead letters. Blocks. Thread-safe. */
public record StoredMessages(Participant service, DataSource database, MessageKeys keys, Clock clock) {

    private static final Logger log = LoggerFactory.getLogger(StoredMessages.class);
    private static final int ROWS_AT_ONCE = 16;

    private static final String OUTBOX = """
            select id, exchange, routing_key, said_at, claimed_at, properties, %s
            from /*warren.*/outbox where id = any(?) order by said_at, id""".formatted(MessageKeys.BODY);

    private static final String HELD =
            "select message_id, waits_for, held_at, properties, %s from /*warren.*/held_events as held where "
                    .formatted(MessageKeys.BODY);

    private static final String FIRST_IN_LINE =
            "not exists (select from /*warren.*/held_events where message_id = held.waits_for) order by held_at, message_id offset ? limit ?";

    /** Returns the subjects of those dead letters that have one. */
    public Map<UUID, String> subjectsOfDeadLetters(Collection<UUID> ids) throws SQLException {
        String select =
                "select id, properties, %s from /*warren.*/dead_letters where id = any(?)".formatted(MessageKeys.BODY);
        return select(
                        select,
                        row -> {
                            UUID id = row.id("id");
                            return Optional.ofNullable(keys.subject(properties(row), row.bytes("body")))
                                    .map(subject -> Map.entry(id, subject));
                        },
                        Sql.ids(ids))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public List<WaitingMessage> inOutbox(Collection<UUID> ids) throws SQLException {
        return select(OUTBOX, row -> Optional.of(inOutbox(row)), Sql.ids(ids));
    }

    List<WaitingMessage> held(Collection<UUID> ids) throws SQLException {
        return select(
                HELD + "message_id = any(?) order by held_at", this::held, Sql.array("text", ids, UUID::toString));
    }

    /** Returns the held events whose predecessor is not held itself, longest wait first. */
    public List<WaitingMessage> firstInLine(int offset, int limit) throws SQLException {
        return select(HELD + FIRST_IN_LINE, this::held, offset, limit);
    }

    public Optional<WaitingMessage.Whole> find(UUID id, boolean isHeld) throws SQLException {
        var found = isHeld ? held(List.of(id)) : inOutbox(List.of(id));
        String select = "select properties, substring(body, 1, ?) as body, octet_length(body) as size from /*warren.*/"
                + (isHeld ? "held_events where message_id = ?::text" : "outbox where id = ?");
        return select(
                        select,
                        row -> found.isEmpty()
                                ? Optional.<WaitingMessage.Whole>empty()
                                : Optional.of(new WaitingMessage.Whole(
                                        found.getFirst(), properties(row), row.bytes("body"), row.number("size"))),
                        MessageSize.FIRST_PART,
                        id)
                .stream()
                .findFirst();
    }

    private <T> List<T> select(String sql, Sql.Reader<Optional<T>> reader, Object... values) throws SQLException {
        return Sql.transact(database, it -> Sql.selectBytes(it, sql, ROWS_AT_ONCE, reader, values)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private WaitingMessage inOutbox(Row row) throws SQLException {
        BasicProperties properties = properties(row);
        UUID id = row.id("id");
        Instant due = row.time("said_at");
        Kind kind;
        String why;
        if (!due.isAfter(clock.instant())) {
            kind = Kind.UNSENT;
            why =
                    "The broker has not confirmed it for the exchange \"%s\" and the routing key \"%s\". The overview shows whether the broker is unavailable or refuses it."
                            .formatted(row.text("exchange"), row.text("routing_key"));
        } else if (row.text("exchange").equals(service.ownExchange())) {
            kind = Kind.RETRY;
            why = whyRetried(properties);
        } else if (id.version() == 3) {
            kind = Kind.RECURRING;
            why = "It is the next occurrence of a recurring event, and is published when it is due.";
        } else {
            kind = Kind.DELAYED;
            why = "The application has scheduled it, and it is published when it is due.";
        }
        return message(id, kind, row, due, null, why);
    }

    private static String whyRetried(BasicProperties properties) {
        var headers = Headers.of(properties);
        return headers.containsKey(FailedMessages.POSTPONED)
                ? "It was postponed without using an attempt: its handler is paused, its circuit breaker is open, or it is for another release."
                : "Attempt %s in %s has failed: %s"
                        .formatted(
                                FailedMessages.attempts(headers),
                                headers.get(FailedMessages.HANDLER),
                                headers.get(FailedMessages.REASON));
    }

    private Optional<WaitingMessage> held(Row row) throws SQLException {
        BasicProperties properties = properties(row);
        if (Recipient.isOfAnotherService(service, properties)) {
            return Optional.empty();
        }
        var recipient = Recipient.of(service, properties);
        return Optional.of(message(
                UUID.fromString(row.text("message_id")),
                Kind.HELD,
                row,
                row.time("held_at"),
                Predecessors.awaited(recipient, properties, UUID.fromString(row.text("waits_for"))),
                "It is ordered, and %s has not handled the previous event about its subject."
                        .formatted(recipient.label())));
    }

    private WaitingMessage message(UUID id, Kind kind, Row row, Instant time, @Nullable UUID waitsFor, String why)
            throws SQLException {
        BasicProperties properties = properties(row);
        String subject = keys.subject(properties, row.bytes("body"));
        return new WaitingMessage(
                id, kind, properties.getMessageId(), properties.getType(), subject, time, waitsFor, why);
    }

    /** One damaged row must not hide the others. */
    static BasicProperties properties(Row row) throws SQLException {
        try {
            return WireProperties.read(row.bytes("properties"));
        } catch (RuntimeException e) {
            log.debug("The properties of a stored message cannot be read: {}", e.toString());
            return new BasicProperties();
        }
    }
}
