package dev.warren.internal.spi;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Lists the messages in the outbox. All methods block on the database. Thread-safe. */
public final class ScheduledEvents {

    /** A message that the broker has refused is claimed ahead by less than this. */
    private static final Duration LONGEST_POSTPONED = Duration.ofMinutes(2);

    private static final Instant NEVER = Instant.parse("+200000-01-01T00:00:00Z");

    private static final String LOCK_DELAYED =
            "select properties from /*warren.*/outbox where id = ? and %s and not %s and not %s for update"
                    .formatted(OutboxTable.WAITING, OutboxTable.COPY, OutboxTable.RECURRING);

    private static final String SEND_NOW =
            "update /*warren.*/outbox set properties = ?, said_at = ?, claimed_at = ? where id = ?";

    /** In AMQP's encoding, a type follows its length. That tells it from a longer type and from a list of types. */
    private static final String POSTPONED = """
            from /*warren.*/outbox, unnest(?::text[]) as type
            where claimed_at < ? and %s and routing_key = ? and position(convert_to(?, 'UTF8') in properties) > 0
              and position(set_byte('0', 0, octet_length(type)) || convert_to(type, 'UTF8') in properties) > 0
            """.formatted(OutboxTable.COPY);

    /** Only the encoded properties have a copy's message id, so more copies than this are counted by their rows. */
    private static final int MOST_READ = 1_000;

    public enum Kind {
        DELAYED,
        RECURRING,
        /** A failed or postponed message that waits for its next attempt. */
        RETRY,
        /** A message that is due, and that the broker has not confirmed. */
        UNSENT
    }

    /** A place in the list. */
    public record Position(Instant time, UUID id) {

        public static final Position START = new Position(Instant.EPOCH, new UUID(0, 0));
    }

    /** @param name of a recurring event, or null */
    public record Entry(
            UUID id, @Nullable String type, @Nullable String name, Instant due, Position position) {}

    private final Participant service;
    private final DataSource database;
    private final Clock clock;
    private final Duration claimAge;

    ScheduledEvents(Participant service, DataSource database, Clock clock, Duration claimAge) {
        this.claimAge = claimAge;
        this.service = service;
        this.database = database;
        this.clock = clock;
    }

    /** Returns one page, starting with the message that is due first. */
    public List<Entry> list(Kind kind, Position after, int limit) throws SQLException {
        return Sql.select(
                database,
                OutboxTable.PAGE_OF_KIND,
                ScheduledEvents::entry,
                clock.instant(),
                service.ownExchange(),
                kind,
                after.time(),
                kind == Kind.UNSENT ? clock.instant().plus(LONGEST_POSTPONED) : NEVER,
                after.time(),
                after.id(),
                limit);
    }

    /** Cancels a delayed event. Returns false for one that is due, for a retry and for a recurring event. */
    public boolean cancel(Connection transaction, UUID id) throws SQLException {
        return Sql.update(transaction, OutboxTable.CANCEL_DELAYED, id, clock.instant(), service.ownExchange()) == 1;
    }

    /**
     * Makes a delayed event due, so that the next sweep sends it. Returns false for any other message. The event's time
     * changes too, because sagas and erasures compare it with their own.
     */
    public boolean sendNow(Connection transaction, UUID id) throws SQLException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        var found = Sql.select(
                transaction,
                LOCK_DELAYED,
                row -> WireProperties.read(row.bytes("properties")),
                id,
                now,
                service.ownExchange());
        for (var properties : found) {
            var headers = new HashMap<>(Headers.of(properties));
            headers.replace("cloudEvents:time", now.toString());
            var sent = properties.builder().timestamp(Date.from(now)).headers(headers);
            Sql.update(transaction, SEND_NOW, WireProperties.write(sent.build()), now, now.minus(claimAge), id);
        }
        return !found.isEmpty();
    }

    /**
     * Counts the messages that have left the service's queue because their handler cannot take them now, by that queue
     * and their type. The meters of a handler's own queue already include them.
     */
    public Map<String, Map<String, Long>> postponed(List<String> types) throws SQLException {
        Object[] values = {
            new Sql.Values("text", types.toArray()),
            clock.instant().plus(LONGEST_POSTPONED),
            service.ownExchange(),
            service.queue(),
            FailedMessages.POSTPONED
        };
        record Copy(String type, @Nullable String messageId) {}
        List<Copy> copies = Sql.select(
                database,
                "select type, properties " + POSTPONED + "limit " + MOST_READ,
                row -> new Copy(
                        row.text("type"),
                        WireProperties.read(row.bytes("properties")).getMessageId()),
                values);
        // A message has two rows after a crash, and from its return until the broker's confirmation deletes the first.
        Map<String, Long> counts = copies.size() < MOST_READ
                ? copies.stream().distinct().collect(Collectors.groupingBy(Copy::type, Collectors.counting()))
                : Sql.select(
                                database,
                                "select type, count(*) as messages " + POSTPONED + "group by type",
                                row -> Map.entry(row.text("type"), row.number("messages")),
                                values)
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return Map.of(service.queue(), counts);
    }

    /**
     * Makes a waiting retry due, so that the next sweep sends it. Returns false for any other message. The row gets a new
     * id, so that the timer of an earlier release does not send it again.
     */
    public boolean retryNow(Connection transaction, UUID id) throws SQLException {
        Instant now = clock.instant();
        return Sql.update(
                        transaction,
                        OutboxTable.RETRY_NOW,
                        Generators.timeBasedEpochGenerator().construct(now.toEpochMilli()),
                        now,
                        now.minus(claimAge),
                        id,
                        now,
                        service.ownExchange())
                == 1;
    }

    private static Entry entry(Row row) throws SQLException {
        var properties = WireProperties.read(row.bytes("properties"));
        return new Entry(
                row.id("id"),
                properties.getType(),
                Headers.text(properties, "warren-repeat"),
                row.time("said_at"),
                new Position(row.time("claimed_at"), row.id("id")));
    }
}
