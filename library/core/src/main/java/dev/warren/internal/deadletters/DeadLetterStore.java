package dev.warren.internal.deadletters;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.ErasedEvents;
import dev.warren.internal.events.ErasedLetters;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.GaugeCount;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.WireProperties;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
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
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/** Stores, counts and reads the dead letters of a service, and leaves out those of erased persons. Thread-safe. */
public final class DeadLetterStore {

    /** So few are cheap to count, and an operator sees the result of a restore at once. */
    private static final int ALWAYS_COUNTED = 100;

    public final Participant participant;
    public final DataSource database;
    public final DeadLetterRows rows;
    private final Privacy privacy;
    private final Clock clock;
    private final Erasures erasures;
    private final GaugeCount gauge = new GaugeCount();
    private volatile long parked;
    private volatile Optional<String> unfinishedErasures = Optional.empty();

    public DeadLetterStore(Participant participant, DataSource database, Privacy privacy, Clock clock) {
        this.participant = participant;
        this.database = database;
        this.clock = clock;
        rows = new DeadLetterRows(participant);
        this.privacy = privacy;
        erasures = new Erasures(privacy);
    }

    public long parked() {
        return parked;
    }

    public Optional<String> unfinishedErasures() {
        return unfinishedErasures;
    }

    void store(List<Delivery> deliveries) throws SQLException {
        Sql.transact(database, transaction -> {
            erasures.holdOff(transaction);
            for (Delivery delivery : deliveries) {
                store(transaction, rows, erasures, DeadLetter.of(Erasures.searchable(delivery), now()), true, now());
            }
            unfinishedErasures = ErasedLetters.unfinished(transaction);
            return deliveries.size();
        });
    }

    public static void park(
            Connection transaction, Participant service, Privacy privacy, UUID id, String reason, Instant now)
            throws SQLException {
        var erasures = new Erasures(privacy);
        erasures.holdOff(transaction);
        Optional<Message> message = new Outbox().remove(transaction, id);
        if (message.isPresent()) {
            var delivery = new UnpublishedEvents(service).toDeadLetter(message.get(), reason, now);
            var letter = DeadLetter.of(Erasures.searchable(delivery), now);
            store(transaction, new DeadLetterRows(service), erasures, letter, false, now);
        }
    }

    private static void store(
            Connection transaction,
            DeadLetterRows rows,
            Erasures erasures,
            DeadLetter received,
            boolean mayBeRepeat,
            Instant now)
            throws SQLException {
        DeadLetter letter = received.storableIn(transaction);
        byte[] properties = WireProperties.write(letter.properties());
        if (!erasures.mustForget(transaction, letter.messageId(), letter.type(), properties, letter.body(), now)) {
            rows.store(transaction, letter, mayBeRepeat);
        } else if (ErasedEvents.isOrdered(properties)) {
            ErasedEvents.finish(transaction, letter.handler(), letter.messageId(), now);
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
    public <T> T settled(Sql.Work<T> work) throws SQLException {
        return Sql.transact(database, transaction -> {
            rows.settle(transaction);
            return work.in(transaction);
        });
    }

    public DeadLetter find(UUID id) throws SQLException {
        return settled(
                transaction -> rows.find(transaction, id, DeadLetters.SHOWN).orElseThrow(() -> unknown(id)));
    }

    public List<UUID> parkedIds(Filter filter) throws SQLException {
        return Sql.transact(database, transaction -> rows.ids(transaction, filter.parked()));
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    static RefusedException unknown(UUID id) {
        return new RefusedException(Reason.NO_SUCH_DEAD_LETTER, "There is no dead letter " + id);
    }
}
