package dev.warren.internal.runtime;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.UnknownTypes;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.publish.Interval;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redirects the retries whose queue has been deleted, which the broker would refuse for ever. They follow a
 * handler that has moved to the service's queue, and otherwise become dead letters. Thread-safe.
 */
final class StrandedRetries {

    private static final Logger log = LoggerFactory.getLogger(StrandedRetries.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int BATCH = 1_000;

    /** @param createdSince only these retries are redirected */
    record Redirect(String queue, Instant createdSince) {}

    private final Participant service;
    private final DataSource database;
    private final ReconnectingConnection link;
    private final Supplier<List<String>> refusedQueues;
    private final Function<String, Optional<Redirect>> redirects;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();

    /** Each check of a queue can make the broker log an error, and each redirect reads the whole outbox. */
    private final Map<String, Interval> checks = new HashMap<>();

    StrandedRetries(
            Participant service,
            DataSource database,
            ReconnectingConnection link,
            Supplier<List<String>> refusedQueues,
            Function<String, Optional<Redirect>> redirects) {
        this.service = service;
        this.database = database;
        this.link = link;
        this.refusedQueues = refusedQueues;
        this.redirects = redirects;
    }

    /**
     * Returns where the retries of a missing queue go, or empty if an instance may still create that queue.
     *
     * @param brokerSince when the service first used this broker, if that is known
     */
    static Optional<Redirect> decide(Participant service, String queue, Peers peers, Optional<Instant> brokerSince) {
        boolean isReserved = queue.startsWith(service.name() + ".queue.");
        if (peers.equals(Peers.NONE)
                || !(isReserved || queue.startsWith(service.name() + ".handler."))
                || service.queues().containsKey(queue)
                || peers.running().stream().anyMatch(it -> it.queue().equals(queue))) {
            return Optional.empty();
        }
        boolean hasMoved = peers.own().stream()
                .anyMatch(it -> it.kind() == Declared.Kind.HANDLER
                        && it.name().isEmpty()
                        && it.queue().equals(service.queue())
                        && service.handlerQueue(it.type()).equals(queue));
        if (hasMoved) {
            return Optional.of(new Redirect(service.queue(), Instant.EPOCH));
        }
        if (peers.lacking().stream().anyMatch(it -> it.queue().equals(queue))) {
            return Optional.empty();
        }
        // A queue that this broker never had was not deleted.
        return brokerSince.map(since -> new Redirect(service.deadQueue(), since));
    }

    void start() {
        Waits.thread("stranded-retries", closing::isDone, this::run).start();
    }

    private void run() throws InterruptedException {
        while (!Waits.happens(closing, INTERVAL)) {
            List<String> refused = refusedQueues.get();
            checks.keySet().retainAll(refused);
            for (String queue : refused) {
                redirects
                        .apply(queue)
                        .filter(it -> checks.computeIfAbsent(queue, name -> new Interval(Duration.ofSeconds(30)))
                                .isDue(Instant.now()))
                        .ifPresent(it -> redirectIfMissing(queue, it));
            }
        }
    }

    private void redirectIfMissing(String queue, Redirect to) {
        try {
            Optional<Connection> broker = link.current();
            long moved = broker.isPresent() && isMissing(broker.get(), queue) ? redirect(queue, to) : 0;
            if (moved > 0) {
                log.warn("Queue {} has been deleted, so its {} retries go to {}", queue, moved, to.queue());
            }
        } catch (IOException | SQLException | RuntimeException e) {
            // Health reports the refused retries meanwhile.
            log.debug("The retries for queue {} could not be redirected, which is retried: {}", queue, e.toString());
        }
    }

    private static boolean isMissing(Connection broker, String queue) throws IOException {
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            channel.queueDeclarePassive(queue);
            return false;
        } catch (IOException e) {
            // A queue whose node is down is not found either, but with another text.
            return BrokerFailures.reply(e).contains("no queue");
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    private long redirect(String queue, Redirect to) throws SQLException {
        Object[] values = {service.ownExchange(), queue, to.createdSince().toEpochMilli() / 1000.0, BATCH};
        long total = 0;
        int moved;
        do {
            moved = Sql.transact(database, transaction -> {
                var copies = Sql.select(
                        transaction,
                        OutboxTable.LOCK_COPIES,
                        it -> Map.entry(it.id("id"), it.bytes("properties")),
                        values);
                for (var copy : copies) {
                    BasicProperties properties = addressed(service, queue, WireProperties.read(copy.getValue()));
                    Sql.update(
                            transaction,
                            OutboxTable.REDIRECT,
                            to.queue(),
                            WireProperties.write(properties),
                            copy.getKey());
                }
                return copies.size();
            });
            total += moved;
        } while (moved == BATCH && !closing.isDone());
        return total;
    }

    /** A message that was only postponed has no reason, and only its queue has named its handler. */
    static BasicProperties addressed(Participant service, String queue, BasicProperties properties) {
        String prefix = service.name() + ".handler.";
        String name =
                queue.startsWith(prefix) ? queue.substring(prefix.length()).replaceFirst("\\.events$", "") : null;
        // The queue of an unnamed handler has the name of its type.
        String type = UnknownTypes.typeOf(Delivery.stored(properties, new byte[0]));
        var headers = new HashMap<>(Headers.of(properties));
        headers.putIfAbsent(Recipient.HEADER, new Recipient(service, Objects.equals(name, type) ? null : name).label());
        headers.putIfAbsent(FailedMessages.REASON, "its queue %s was deleted".formatted(queue));
        return properties.builder().headers(headers).build();
    }

    void close() {
        closing.complete(null);
    }
}
