package dev.warren.internal.publish;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.events.Message;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Sql.Values;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transactional outbox: a message is in the table from the commit that published it until the broker has confirmed it.
 *
 * <p>Stateless; the caller owns the transaction.
 */
public class Outbox {

    /** The driver sends this as minus infinity. */
    private static final Instant BEGINNING = Instant.parse("-9999-01-01T00:00:00Z");

    /** Headers by which {@link #claim} informs the relay. They are never stored or published. */
    static final String WAITED = "warren-outbox-waited";

    private static final String UNREAD_BODY = "warren-outbox-unread-body";

    /** Stores messages. The storing instance relays them, unless their claim expires first. */
    public void insert(Connection transaction, List<Message> messages, Instant now) throws SQLException {
        var small = new ArrayList<Message>(messages.size());
        for (Message message : messages) {
            if (messages.size() == 1 || message.body().length > MessageSize.SMALL) {
                Sql.defer(transaction, OutboxTable.INSERT_ONE, columns(message, now, now));
            } else {
                small.add(message);
            }
        }
        if (!small.isEmpty()) {
            Sql.defer(
                    transaction,
                    OutboxTable.INSERT_MANY,
                    now,
                    now,
                    Sql.ids(small.stream().map(Message::id).toList()),
                    new Values("text", small.stream().map(Message::exchange).toArray()),
                    new Values("text", small.stream().map(Message::routingKey).toArray()),
                    bytes(small.stream().map(message -> WireProperties.write(message.properties()))),
                    bytes(small.stream().map(Message::body)));
        }
    }

    /**
     * Schedules a message. Does nothing if one with its id is already in the table.
     *
     * @param age at which messages are claimed
     */
    public void insertUntil(Connection transaction, Message message, Instant due, Duration age) throws SQLException {
        Sql.defer(transaction, OutboxTable.INSERT_ONE, columns(message, due, due.minus(age)));
    }

    /** Deletes a message that is not due yet, and returns whether there was one. */
    public boolean cancel(Connection transaction, UUID id, Instant now) throws SQLException {
        String cancel = OutboxTable.CANCEL + TransactionLease.of(transaction).column();
        return !Sql.select(transaction, cancel, row -> true, id, now).isEmpty();
    }

    static Object[] columns(Message message, Instant publishedAt, Instant claimedAt) {
        byte[] properties = WireProperties.write(message.properties());
        return new Object[] {
            message.id(), message.exchange(), message.routingKey(), properties, message.body(), publishedAt, claimedAt
        };
    }

    private static Values bytes(Stream<byte[]> all) {
        return new Values("bytea", all.toArray(byte[][]::new));
    }

    public void delete(Connection transaction, Collection<UUID> confirmed) throws SQLException {
        if (!confirmed.isEmpty()) {
            TransactionLease.begin(transaction);
            Sql.defer(transaction, OutboxTable.DELETE, Sql.ids(confirmed));
        }
    }

    /**
     * Claims the messages whose claim is older than {@code age}, for the caller to relay.
     * Returns them in the order of their times.
     *
     * @param large bytes that the large ones among them may have together
     */
    public List<Message> claim(Connection transaction, Instant now, Duration age, int limit, long large)
            throws SQLException {
        String claim =
                sendable(OutboxTable.CLAIM) + TransactionLease.of(transaction).column();
        Sql.Reader<Map.Entry<Instant, Message>> reader = row -> Map.entry(row.time("said_at"), claimed(row, now));
        var rows = Sql.selectBytes(transaction, claim, 0, reader, lowestClaim(), now.minus(age), limit, large, now);
        return rows.stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Sets the claim of each row to its delay from now, rounded up to seconds. */
    public void postpone(Connection transaction, Map<UUID, Duration> delays, Instant now) throws SQLException {
        var bySeconds = delays.entrySet().stream()
                .collect(groupingBy(
                        it -> Math.ceilDiv(it.getValue().toMillis(), 1000), mapping(Map.Entry::getKey, toList())));
        TransactionLease.begin(transaction);
        for (var rows : bySeconds.entrySet()) {
            Sql.defer(transaction, OutboxTable.POSTPONE, now.plusSeconds(rows.getKey()), Sql.ids(rows.getValue()));
        }
    }

    /** Deletes a row and returns its whole message. Returns empty if another instance was first. */
    public Optional<Message> remove(Connection transaction, UUID id) throws SQLException {
        String remove = OutboxTable.REMOVE + TransactionLease.of(transaction).column();
        return Sql.selectBytes(transaction, remove, 0, row -> message(row, properties(row)), id).stream()
                .findFirst();
    }

    /** Returns the age of a claimed message that may have been published before, and empty for any other. */
    static Optional<Duration> waited(Message message) {
        return Headers.of(message.properties()).get(WAITED) instanceof Long millis
                ? Optional.of(Duration.ofMillis(Math.clamp(millis, 0, Integer.MAX_VALUE)))
                : Optional.empty();
    }

    /** Returns the size of the stored body, which a claimed message does not hold if it is above the limit. */
    static long bodySize(Message message) {
        return message.body().length == 0 && Headers.of(message.properties()).get(UNREAD_BODY) instanceof Long size
                ? size
                : message.body().length;
    }

    /** Returns the properties without the header that {@link #claim} has added. */
    static BasicProperties storedProperties(Message message) {
        if (waited(message).isEmpty()) {
            return message.properties();
        }
        var headers = new HashMap<>(Headers.of(message.properties()));
        headers.remove(WAITED);
        return message.properties().builder().headers(headers).build();
    }

    /** How much waits, counted up to {@code limit}, without what is not due yet. */
    public Backlog backlog(Connection connection, int limit) throws SQLException {
        return Sql.select(
                        connection,
                        sendable(OutboxTable.BACKLOG),
                        row -> {
                            measured(row.time("first_claim"));
                            return new Backlog((int) row.number("messages"), row.time("oldest"));
                        },
                        lowestClaim(),
                        lowestClaim(),
                        claimAge().toMillis(),
                        claimAge().toMillis(),
                        limit)
                .getFirst();
    }

    /** Makes the unsent messages due that were stored or claimed before the clock was set back. */
    protected void correctFutureClaims(Connection transaction, Instant now) throws SQLException {}

    /** Keeps other instances from claiming messages that this one is still publishing. */
    protected void renewClaims(Connection transaction, Collection<UUID> ids, Instant now) throws SQLException {}

    /**
     * Returns whether a message that was due at {@code due} has a claim from {@code claimed} or earlier. If so, the next
     * {@link #claim} reaches back to it.
     */
    protected boolean hasUnsent(Connection transaction, Instant due, Instant claimed) throws SQLException {
        return false;
    }

    /** Counts the messages that were due at the given time, including those that the broker has refused. */
    protected long countDue(Connection transaction, Instant due) throws SQLException {
        return 0;
    }

    /** Returns the statement for only those rows that may be sent now. */
    String sendable(String sql) {
        return sql;
    }

    /** Returns the age at which claims expire. With a smaller one, a count also reads rows that are due soon. */
    Duration claimAge() {
        return Duration.ZERO;
    }

    /** Rows with an earlier claim are neither counted nor claimed. */
    protected Instant lowestClaim() {
        return BEGINNING;
    }

    /** @param firstClaim the earliest claim in the backlog, or null if that is empty */
    protected void measured(@Nullable Instant firstClaim) {}

    /**
     * What waits in the outbox.
     *
     * @param oldest the time of the first message that waits or is due within the claim age, or null
     */
    public record Backlog(int messages, @Nullable Instant oldest) {

        boolean isEmpty() {
            return messages == 0 && oldest == null;
        }

        /** How long the oldest has been waiting; zero if none waits. */
        public Duration age(Instant now) {
            return oldest == null || oldest.isAfter(now) ? Duration.ZERO : Duration.between(oldest, now);
        }
    }

    private static Message claimed(Row row, Instant now) throws SQLException {
        BasicProperties properties = properties(row);
        if (row.number("size") > MessageSize.LARGEST_BODY) {
            properties = Headers.with(properties, UNREAD_BODY, row.number("size"));
        } else if (row.columns().getBoolean("is_repeat")) {
            properties = Headers.with(
                    properties,
                    WAITED,
                    Duration.between(row.time("said_at"), now).toMillis());
        }
        return message(row, properties);
    }

    private static BasicProperties properties(Row row) throws SQLException {
        return WireProperties.read(row.bytes("properties"));
    }

    private static Message message(Row row, BasicProperties properties) throws SQLException {
        String exchange = row.text("exchange");
        String key = row.text("routing_key");
        // An earlier release may have addressed it to a retry queue that this broker does not have.
        String queue = key.contains(".events.retry.") && exchange.endsWith(".own")
                ? key.replaceFirst("\\.retry\\.\\d+s$", "")
                : key;
        return new Message(row.id("id"), exchange, queue, properties, row.bytes("body"));
    }
}
