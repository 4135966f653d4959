package dev.warren.internal.deadletters;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.events.ErasedEvents;
import dev.warren.internal.events.ErasedLetters;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.GaugeCount;
import dev.warren.internal.jdbc.StorableText;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stores, counts and reads the dead letters of a service, and leaves out those of erased persons. Thread-safe. */
public final class DeadLetterStore {

    /** So few are cheap to count, and an operator sees the result of a restore at once. */
    private static final int ALWAYS_COUNTED = 100;

    final DataSource database;
    final DeadLetterRows rows;
    private final Privacy privacy;
    private final Clock clock;
    private final Erasures erasures;
    private final GaugeCount gauge = new GaugeCount();
    private volatile long parked;
    private volatile Optional<String> unfinishedErasures = Optional.empty();

    DeadLetterStore(Participant participant, DataSource database, Privacy privacy, Clock clock) {
        this.database = database;
        this.clock = clock;
        rows = new DeadLetterRows(participant);
        this.privacy = privacy;
        erasures = new Erasures(privacy);
    }

    long parked() {
        return parked;
    }

    Optional<String> unfinishedErasures() {
        return unfinishedErasures;
    }

    void store(List<Delivery> deliveries) throws SQLException {
        Sql.transact(database, transaction -> {
            erasures.holdOff(transaction);
            for (Delivery delivery : deliveries) {
                store(transaction, rows, erasures, delivery, true, now());
            }
            unfinishedErasures = ErasedLetters.unfinished(transaction);
            return deliveries.size();
        });
    }

    /** Moves a message that the broker cannot take from the outbox to the dead letters, whole. */
    public static void park(
            Connection transaction, Participant service, Privacy privacy, UUID id, String reason, Instant now)
            throws SQLException {
        var erasures = new Erasures(privacy);
        erasures.holdOff(transaction);
        Optional<Message> message = new Outbox().remove(transaction, id);
        if (message.isPresent()) {
            var delivery = new UnpublishedEvents(service).toDeadLetter(message.get(), reason, now);
            store(transaction, new DeadLetterRows(service), erasures, delivery, false, now);
        }
    }

    private static void store(
            Connection transaction,
            DeadLetterRows rows,
            Erasures erasures,
            Delivery delivery,
            boolean mayBeRepeat,
            Instant now)
            throws SQLException {
        Delivery searchable = Erasures.searchable(delivery);
        DeadLetter letter = toLetter(transaction, searchable, "", now);
        byte[] properties = WireProperties.write(letter.properties());
        Erasures.Fate fate =
                erasures.fate(transaction, letter.messageId(), letter.type(), properties, letter.body(), now);
        if (fate == Erasures.Fate.STORED) {
            rows.store(transaction, letter, mayBeRepeat);
        } else if (fate == Erasures.Fate.SPARED) {
            rows.store(transaction, toLetter(transaction, searchable, Erasures.SPARED_REASON, now), mayBeRepeat);
        } else if (ErasedEvents.isOrdered(properties)) {
            ErasedEvents.finish(transaction, letter.handler(), letter.messageId(), now);
        }
    }

    /** A publisher may have written anything into the headers, so what is missing or invalid is replaced. */
    private static DeadLetter toLetter(Connection transaction, Delivery delivery, String remark, Instant now)
            throws SQLException {
        BasicProperties properties = delivery.properties();
        var headers = Headers.of(properties);
        Instant last = time(headers.get(FailedMessages.LAST_FAILED_AT), now);
        String reason = text(
                headers.get(FailedMessages.REASON),
                "unknown: the message arrived in the dead-letter queue without a failure reason");
        String handler = text(headers.get(FailedMessages.HANDLER), "unknown");
        return new DeadLetter(
                Generators.timeBasedEpochGenerator().generate(),
                StorableText.of(transaction, text(properties.getMessageId(), "none")),
                properties.getType() == null ? null : StorableText.of(transaction, text(properties.getType(), "")),
                StorableText.of(transaction, MessageSize.shortened(reason) + remark),
                StorableText.of(transaction, MessageSize.shortened(handler)),
                Math.max(1, FailedMessages.attempts(headers)),
                time(headers.get(FailedMessages.FIRST_FAILED_AT), last),
                last,
                Status.PARKED,
                1,
                properties,
                delivery.body(),
                delivery.body().length);
    }

    /** PostgreSQL's text holds every character but NUL. */
    private static String text(@Nullable Object value, String otherwise) {
        return value == null ? otherwise : value.toString().replace('\0', '\uFFFD');
    }

    private static Instant time(@Nullable Object value, Instant otherwise) {
        try {
            return value == null ? otherwise : Instant.parse(value.toString());
        } catch (DateTimeParseException notATime) {
            return otherwise;
        }
    }

    /** Finds out what became of those that were redriven. */
    void settle() throws SQLException {
        unfinishedErasures = settled(transaction -> {
            if (gauge.isDue() || parked < ALWAYS_COUNTED) {
                parked = rows.count(transaction, Status.PARKED);
                gauge.counted(parked, Duration.ZERO);
            }
            return ErasedLetters.unfinished(transaction);
        });
    }

    /** Returns whether it has searched a page. */
    boolean continueErasures() throws SQLException {
        return unfinishedErasures.isPresent()
                && Sql.transact(database, it -> new ErasedLetters(privacy).continueSearch(it, now()));
    }

    /** Leaves out the dead letters that were deleted. */
    Map<UUID, Status> statuses(List<UUID> ids) throws SQLException {
        return settled(transaction -> rows.statuses(transaction, ids));
    }

    /** As what became of those that were redriven is known now. */
    <T> T settled(Sql.Work<T> work) throws SQLException {
        return Sql.transact(database, transaction -> {
            rows.settle(transaction);
            return work.in(transaction);
        });
    }

    DeadLetter find(UUID id) throws SQLException {
        return settled(
                transaction -> rows.find(transaction, id, DeadLetters.SHOWN).orElseThrow(() -> unknown(id)));
    }

    List<UUID> parkedIds(Filter filter) throws SQLException {
        var parkedOnly = new Filter(Optional.of(Status.PARKED), filter.type(), filter.reason());
        return Sql.transact(database, transaction -> rows.ids(transaction, parkedOnly));
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    static RefusedException unknown(UUID id) {
        return new RefusedException(Reason.NO_SUCH_DEAD_LETTER, "There is no dead letter " + id);
    }
}
