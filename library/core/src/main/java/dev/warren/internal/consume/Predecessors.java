package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.AgedRows;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The header in which an event names the last one of each type that was committed before it about the same subject, oldest first. Numbers would
 * not do: a consumer of some of the types could not tell a gap from an event that is not for it.
 */
public final class Predecessors {

    /** An event after so long a silence about its subject names none. */
    public static final AgedRows FORGOTTEN =
            AgedRows.deleted("/*warren.*/ordered_subjects", "last_at", Duration.ofDays(90));

    private static final String HEADER = "cloudEvents:predecessors";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern ONE = Pattern.compile("(?<!\\S)([^ =]+)=(" + ID + ")");

    private static final String LOCK = """
            insert into /*warren.*/ordered_subjects values (?, '', ?)
            on conflict (subject) do update set last_at = excluded.last_at returning predecessors""";

    /** @param id a UUIDv7 */
    record Predecessor(String type, UUID id) {

        Instant publishedAt() {
            return Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
        }

        @Override
        public String toString() {
            return type + "=" + id;
        }
    }

    private Predecessors() {}

    /** The message as the next about its subject. Blocks while another transaction publishes about the same. */
    public static Message name(Connection transaction, UUID subject, Message message, Instant now) throws SQLException {
        String lock = LOCK + TransactionLease.of(transaction).column();
        String before = Sql.select(transaction, lock, row -> row.text("predecessors"), subject, now)
                .getFirst();
        var last = new Predecessor(message.routingKey(), message.id());
        String after = withLast(read(before), last);
        Sql.update(
                transaction,
                "update /*warren.*/ordered_subjects set predecessors = ? where subject = ?",
                after,
                subject);
        return message.withHeader(HEADER, before);
    }

    /** Whether the event has a place in an order, if only the first. */
    public static boolean areNamed(BasicProperties properties) {
        return Headers.of(properties).containsKey(HEADER);
    }

    /** Returns the ids of the events that a message names as its predecessors. */
    public static List<UUID> ids(BasicProperties properties) {
        return read(properties).map(Predecessor::id).toList();
    }

    /** Returns the properties of an event that is to wait for another predecessor. */
    static BasicProperties replaceLast(BasicProperties properties, Predecessor last) {
        return Headers.with(properties, HEADER, withLast(read(properties), last));
    }

    private static String withLast(Stream<Predecessor> earlier, Predecessor last) {
        return Stream.concat(earlier.filter(it -> !it.type().equals(last.type())), Stream.of(last))
                .map(Predecessor::toString)
                .collect(Collectors.joining(" "));
    }

    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    static Optional<Predecessor> last(BasicProperties properties) {
        return read(properties).reduce((older, newer) -> newer);
    }

    static Stream<Predecessor> ofTypes(BasicProperties properties, Set<String> types) {
        return read(properties).filter(it -> types.contains(it.type()));
    }

    private static Stream<Predecessor> read(BasicProperties properties) {
        return read(String.valueOf(Headers.text(properties, HEADER)));
    }

    private static Stream<Predecessor> read(String header) {
        return ONE.matcher(header).results().map(it -> new Predecessor(it.group(1), UUID.fromString(it.group(2))));
    }

    /** Returns the message id of the predecessor that a recipient waits for under an inbox id. */
    public static UUID awaited(Recipient recipient, BasicProperties held, UUID inboxId) {
        return ids(held).stream()
                .filter(id -> recipient.inboxId(id).equals(inboxId))
                .findFirst()
                .orElse(inboxId);
    }
}
