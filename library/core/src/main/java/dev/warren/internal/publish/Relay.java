package dev.warren.internal.publish;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Traces;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.FailPoint;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.ProcessPause;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes committed messages: persistent, mandatory, confirmed, many in flight.
 *
 * <p>A message counts as sent when the broker has confirmed it and has not returned it; only then may its outbox row go. A
 * returned or refused message stays in the outbox, and the sweep offers it again. What was in flight when a channel closed is
 * published again on the next one, so a listener may see it twice. Thread-safe.
 *
 * <p>What the journal gets has a channel of its own. When the journal of a cluster changes its leader, RabbitMQ 3 repeats what
 * it has not confirmed under the channel's numbers instead of the journal's, and then drops as many later messages as repetitions, confirmed all
 * the same, as the channel has carried past the journal (rabbitmq-server, pull request 12236).
 */
public final class Relay extends Outgoing implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);
    private static final Duration TICK = Duration.ofMillis(100);

    /** Messages, closed channels and the shutdown end this wait early, so it only limits how late a timeout is noticed. */
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);

    private static final Duration LAST_CONFIRMS = Duration.ofSeconds(1);

    /** A channel that lived for less counts as a failed attempt. */
    private static final Duration STEADY = Duration.ofSeconds(5);

    private record Lane(Channel channel, PendingConfirms confirms) {}

    private final Duration pause = ProcessPause.longest();
    private final ReconnectingConnection link;
    private final Predicate<Message> journalled;
    private final OutboxConfiguration settings;
    private final Tracing tracing;
    private final Thread publisher;
    private final AtomicLong returned = new AtomicLong();
    private final CompletableFuture<String> closing = new CompletableFuture<>();
    private final RefusedDestinations refusals;
    private final ProblemLog problems = new ProblemLog(log);

    /** A message can be a third of the claim age old when it arrives, and needs another third to be sent or renewed. */
    private final Duration claimIsSafe;

    /** By {@link System#nanoTime}. Only on the relay's thread. */
    private long lastPublishing = System.nanoTime();

    /** Whether a message has closed the last channel. Only on the relay's thread. */
    private boolean wasRefused;

    /** Messages at the head of those waiting, one of which made the broker close the last channel. Only on the relay's thread. */
    private int suspects;

    /** That of the journal and that of all others; none between two connections. */
    private volatile List<Lane> lanes = List.of();

    /** @param journalled whether the journal gets a message */
    public Relay(
            ReconnectingConnection link, Predicate<Message> journalled, OutboxConfiguration settings, Tracing tracing) {
        super(settings.memory());
        this.link = link;
        this.journalled = journalled;
        this.settings = settings;
        this.tracing = tracing;
        // An idle relay must not look paused.
        this.claimIsSafe =
                Collections.max(List.of(settings.claimAge().dividedBy(3), IDLE_TICK.plus(TICK.multipliedBy(5))));
        this.refusals = new RefusedDestinations(this, settings.claimAge(), System::nanoTime);
        this.publisher = Waits.thread("relay", this::run);
    }

    public void start() {
        publisher.start();
    }

    @Override
    public boolean isPublishing() {
        return !lanes.isEmpty() && !link.isBlocked();
    }

    @Override
    boolean isBrokerAvailable() {
        return !link.isBlocked() && !link.hasFailed();
    }

    /** Whether the broker has stopped taking messages by an alarm of its own. */
    public boolean isBlocked() {
        return link.isBlocked();
    }

    /** Describes up to ten destinations for which the broker currently refuses this instance's messages. */
    public List<String> refusals() {
        return refusals.current();
    }

    /** Returns the routing keys of an exchange for which the broker currently refuses this instance's messages. */
    public List<String> refusedKeys(String exchange) {
        return refusals.refusedKeys(exchange);
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("warren.confirms.in.flight", this, Relay::inFlight)
                .description("Messages that are published but not yet confirmed by the broker")
                .register(meters);
        FunctionCounter.builder("warren.messages.returned", returned, AtomicLong::get)
                .description("Messages that the broker returned because no queue is bound for their routing key")
                .register(meters);
    }

    private int inFlight() {
        return lanes.stream().mapToInt(lane -> lane.confirms().size()).sum();
    }

    private void run() throws InterruptedException {
        var backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
        // This may be a restart.
        boolean mayHaveDropped = true;
        long outOfMemoryErrors = 0;
        while (true) {
            Connection connection = link.await();
            if (connection == null) {
                return;
            }
            if (mayHaveDropped || outOfMemoryErrors != Supervisor.PROCESS.outOfMemoryErrors()) {
                outOfMemoryErrors = Supervisor.PROCESS.outOfMemoryErrors();
                lanes = List.of();
                forgetTaken();
                mayHaveDropped = false;
            }
            long since = System.nanoTime();
            try {
                if (link.isBlocked()) {
                    // The broker would not answer the request for a channel.
                    awaitUnblocked();
                    continue;
                }
                publishOn(connection);
                backoff.reset();
            } catch (IOException | TimeoutException | RuntimeException | Error e) {
                // Whatever it was, this is the only thread that publishes.
                mayHaveDropped = e instanceof Error
                        || (e instanceof RuntimeException && !(e instanceof ShutdownSignalException));
                if (wasRefused) {
                    // The refusal is reported once its message is known, and the other messages need no pause.
                    wasRefused = false;
                    continue;
                }
                problems.occurred(
                        "relay", "The outbox relay was interrupted and will publish unconfirmed messages again: " + e);
                if (System.nanoTime() - since > STEADY.toNanos()) {
                    backoff.reset();
                }
                if (Waits.happens(closing, backoff.next())) {
                    link.close();
                }
            }
        }
    }

    /** Returns when the service stops, or when the suspects are published and the full window can be used again. */
    private void publishOn(Connection connection) throws IOException, InterruptedException, TimeoutException {
        boolean oneByOne = suspects > 0;
        var opened = new ArrayList<Lane>();
        try {
            opened.add(open(connection, oneByOne ? 1 : settings.window()));
            opened.add(open(connection, oneByOne ? 1 : settings.window()));
            releaseExpired();
            lanes = List.copyOf(opened);
            long openedAt = System.nanoTime();
            while (oneByOne ? suspects > 0 : !closing.isDone() || hasWaiting()) {
                publishNext();
                // An open channel proves little: it has to outlast the wait for a confirm.
                if (System.nanoTime() - openedAt
                                > settings.confirmTimeout().plus(STEADY).toNanos()
                        && !link.isBlocked()) {
                    problems.ended("relay", "The outbox relay is publishing again");
                }
            }
            // The last suspect may still be in the buffer, because other messages were waiting.
            awaitConfirms(connection);
            if (!oneByOne) {
                link.close();
            }
        } catch (TimeoutException e) {
            // The connection may be half open, and then each channel would wait ten seconds to close.
            connection.abort(2000);
            throw e;
        } finally {
            lanes = List.of();
            // A confirm that comes late must find no channel: on a reused one it would confirm another message.
            opened.forEach(lane -> ReconnectingConnection.abort(lane.channel()));
            takeBackUnconfirmed(opened);
        }
    }

    private void awaitConfirms(Connection connection) throws IOException, InterruptedException, TimeoutException {
        Connections.gather(connection, false);
        Connections.flush(connection);
        for (Lane lane : lanes) {
            while (!lane.confirms().isEmptyWithin(TICK)) {
                check();
            }
        }
    }

    private Lane open(Connection connection, int window) throws IOException {
        Channel channel = ReconnectingConnection.channel(connection);
        var confirms = new PendingConfirms(window, refusals);
        channel.addShutdownListener(reason -> wake());
        channel.confirmSelect();
        channel.addConfirmListener(confirms);
        channel.addReturnListener(back -> {
            returned.incrementAndGet();
            confirms.returned(
                    String.valueOf(back.getProperties().getMessageId()), back.getExchange(), back.getRoutingKey());
        });
        return new Lane(channel, confirms);
    }

    /** Publishes the next message that {@link #send} has queued. */
    void publishNext() throws IOException, InterruptedException, TimeoutException {
        releaseExpired();
        if (link.isBlocked()) {
            // Written on, messages would fill the socket until the write blocks, and with it every attempt to close.
            awaitUnblocked();
            return;
        }
        lastPublishing = System.nanoTime();
        check();
        refusals.expire();
        Message message = next(IDLE_TICK.toMillis());
        if (message == null) {
            suspects = 0;
        } else if (!admit(message)) {
            suspects = Math.max(0, suspects - 1);
            Connections.flush(lanes.getFirst().channel().getConnection());
        } else {
            Lane lane = lanes.get(journalled.test(message) ? 0 : 1);
            if (lane.confirms().isFull()) {
                Connections.flush(lane.channel().getConnection());
            }
            if (lane.confirms().board(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                publish(lane, message);
                suspects = Math.max(0, suspects - 1);
            } else {
                takeBack(List.of(message));
            }
        }
    }

    /**
     * The sweep renews claims only while messages go out. After a pause, another instance may therefore have claimed
     * those that waited in memory, so they are published only if the sweep claims them again.
     */
    private void releaseExpired() {
        if (System.nanoTime() - lastPublishing > claimIsSafe.toNanos()) {
            releaseWaiting(claimIsSafe);
        }
    }

    @Override
    List<Message> releaseWaiting(Duration age) {
        var all = new ArrayList<Message>();
        // One that leaves can admit others that waited for the same destination.
        for (var next = super.releaseWaiting(age); !next.isEmpty(); next = super.releaseWaiting(age)) {
            next.forEach(refusals::leave);
            all.addAll(next);
        }
        return all;
    }

    private boolean admit(Message message) {
        long size = Outbox.bodySize(message);
        if (size > MessageSize.LARGEST_BODY) {
            park(message, "its body has %s bytes, but the limit is %s bytes".formatted(size, MessageSize.LARGEST_BODY));
            return false;
        }
        return refusals.admit(message);
    }

    private void awaitUnblocked() throws IOException, InterruptedException {
        if (Waits.happens(closing, TICK)) {
            throw new IOException(
                    "the broker is blocking publishers at shutdown; the remaining messages stay in the outbox");
        }
    }

    private void check() throws IOException, TimeoutException {
        for (Lane lane : lanes) {
            if (!lane.channel().isOpen()) {
                throw new IOException("the channel is closed: "
                        + lane.channel().getCloseReason().getMessage());
            }
            // This thread may have spent the whole alarm in a write.
            if (link.wasBlockedWithin(settings.confirmTimeout())) {
                lane.confirms().brokerIsBlocked();
            }
            lane.confirms().failIfOlderThan(settings.confirmTimeout().plus(pause));
        }
    }

    /** RabbitMQ then delivers the message to {@code Deliveries.receive}, in each service that consumes it. */
    private void publish(Lane lane, Message message) throws IOException, InterruptedException, TimeoutException {
        long number = lane.channel().getNextPublishSeqNo();
        Span span = tracing.publishing(message);
        lane.confirms().add(number, message, span);
        // The consumer's span continues this one, or the publishing span if this one is not recorded.
        Message sent =
                span.isRecording() ? message.withHeader(Traces.HEADER, Traces.header(span.getSpanContext())) : message;
        // Consecutive messages share one write to the socket.
        Connections.gather(lane.channel().getConnection(), hasWaiting());
        try {
            lane.channel()
                    .basicPublish(sent.exchange(), sent.routingKey(), true, Outbox.storedProperties(sent), sent.body());
        } catch (IllegalArgumentException e) {
            // The client has counted a number that the broker never saw, so later confirms would not match.
            lane.confirms().withdraw(number);
            park(message, String.valueOf(e.getMessage()));
            wasRefused = true;
            awaitConfirms(lane.channel().getConnection());
            throw new IOException(e);
        } finally {
            Connections.gather(lane.channel().getConnection(), false);
        }
        FailPoint.AFTER_PUBLISH.reached();
    }

    /**
     * Takes back what is not confirmed. When the broker closes a channel because of a message (no such exchange, no
     * permission, too large), it does not identify the message. So all are published again one by one, and the one that
     * closes the channel again is left to the outbox for a while. Otherwise it would hold up all other messages.
     */
    private void takeBackUnconfirmed(List<Lane> closed) {
        boolean refused = false;
        int back = 0;
        for (Lane lane : closed) {
            List<Message> unconfirmed = lane.confirms().unconfirmed();
            ShutdownSignalException reason = lane.channel().getCloseReason();
            int refusal = BrokerFailures.refusal(reason);
            if (refusal != 0 && unconfirmed.size() == 1) {
                // Its size, a header, its expiration or its user id: no later attempt would succeed.
                if (refusal == AMQP.PRECONDITION_FAILED || refusal == AMQP.CONTENT_TOO_LARGE) {
                    park(unconfirmed.getFirst(), BrokerFailures.describe(reason));
                } else {
                    refusals.closedChannel(unconfirmed.getFirst(), refusal, BrokerFailures.describe(reason));
                }
            } else {
                takeBack(unconfirmed);
                back += unconfirmed.size();
            }
            refused |= refusal != 0;
            wasRefused |= refusal != 0 && !unconfirmed.isEmpty();
        }
        suspects = refused ? suspects + back : 0;
    }

    @Override
    void park(Message message, String reason) {
        super.park(message, reason);
        refusals.leave(message);
    }

    /** Publishes what waits and awaits its confirms, for at most a second, and closes the connection. */
    @Override
    public void close() throws InterruptedException {
        closing.complete("the service stops");
        wake();
        if (link.problem() != null) {
            link.close();
        }
        if (publisher.isAlive()) {
            publisher.join(LAST_CONFIRMS);
        }
        link.close();
    }
}
