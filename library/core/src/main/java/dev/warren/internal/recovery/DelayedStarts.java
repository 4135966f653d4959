package dev.warren.internal.recovery;

import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaReport;
import dev.warren.saga.SagaStatus;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The delayed events that a restored outbox would send again, although they have already started a saga. The new
 * instance would repeat its commands with new ids, and without it the work stays unfinished. Only an operator can
 * choose, so they become dead letters. Other services lose nothing, because the journal proves that the event was sent.
 *
 * @param events each event as its subscribers would receive it, by its id
 */
record DelayedStarts(Map<UUID, List<Candidate>> events) {

    static final DelayedStarts NONE = new DelayedStarts(Map.of());

    /** An event can be due shortly before the snapshot, and be sent after it. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private static final String DUE = "select id from /*warren.*/outbox where claimed_at <= ? and claimed_at < said_at";

    private static final String REASON = "This delayed event started a saga before the database was restored. A redrive"
            + " starts it again and repeats its commands. Otherwise finish its work by hand, and discard it";

    /** Follows the causes from each due event to the commands of the instances that the database lacks. */
    static DelayedStarts find(
            RecoveryContext context, Connection broker, LostPeriod lost, long end, List<SagaReport> sagas)
            throws IOException, SQLException, InterruptedException {
        Set<String> commands = sagas.stream()
                .filter(it -> it.status() == SagaStatus.NOT_STARTED)
                .flatMap(it -> it.commands().stream())
                .map(SagaReport.Command::id)
                .collect(Collectors.toSet());
        if (commands.isEmpty()) {
            return NONE;
        }
        Set<UUID> due = Set.copyOf(Sql.select(context.database(), DUE, row -> row.id("id"), lost.until()));
        var journal = new JournalScanner(
                context,
                context.running(context.instances().peers()),
                lost.snapshot().minus(MARGIN),
                end);
        var origins = new HashMap<UUID, List<Candidate>>();
        var found = new LinkedHashMap<UUID, List<Candidate>>();
        journal.read(broker, entry -> {
            UUID id = Candidate.uuid(entry.properties().getMessageId()).orElse(null);
            if (id == null
                    || !context.service().name().equals(entry.properties().getAppId())) {
                return;
            }
            List<Candidate> origin = due.contains(id)
                    ? journal.candidates(entry, unreadable -> {})
                    : Candidate.uuid(Headers.text(entry.properties(), "cloudEvents:causationid"))
                            .map(it -> origins.getOrDefault(it, List.of()))
                            .orElse(List.of());
            if (!origin.isEmpty()) {
                origins.put(id, origin);
                if (commands.contains(id.toString())) {
                    found.put(origin.getFirst().id(), origin);
                }
            }
        });
        return new DelayedStarts(found);
    }

    /** Replaces each event's row in the outbox with a dead letter for each of its subscribers. */
    void park(RecoveryContext context) throws SQLException {
        var outbox = new Outbox();
        for (Map.Entry<UUID, List<Candidate>> event : events.entrySet()) {
            Instant now = context.clock().instant();
            List<Message> letters =
                    event.getValue().stream().map(it -> deadLetter(it, now)).toList();
            boolean isParked = Sql.transact(context.database(), transaction -> {
                boolean isRemoved = outbox.remove(transaction, event.getKey()).isPresent();
                if (isRemoved) {
                    outbox.insert(transaction, letters, now);
                }
                return isRemoved;
            });
            if (isParked) {
                context.relay().accept(letters);
            }
        }
    }

    private static Message deadLetter(Candidate event, Instant now) {
        Subscriber subscriber = event.subscriber();
        Delivery delivery = event.entry().with(event.message().properties());
        var failure = FailedMessages.Failure.permanent(REASON);
        return FailedMessages.copy(subscriber.recipient(), subscriber.queue(), delivery, failure, now)
                .message();
    }
}
