package dev.warren.system.replay;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.Replays;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/**
 * Sends published events to a queue again, with publisher confirms. It limits how many wait in the queue, because live
 * events wait behind them. It blocks until the service has taken them all.
 */
public final class Replay {

    private static final int AT_ONCE = 256;
    private static final long CONFIRM_MILLIS = 10_000;

    /** A service consumes a few thousand each second. */
    private static final int MOST_WAITING = 2_000;

    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The result of a replay.
     *
     * @param run the id of this run, with which the messages are marked
     * @param took from the first message to the moment when the last was taken from the queue
     */
    public record Outcome(UUID run, long sent, Duration took) {
        public double perSecond() {
            return sent / Math.max(0.001, took.toNanos() / 1e9);
        }

        /**
         * The source may have grown meanwhile, but must not have shrunk.
         *
         * @throws LocalException {@code TOLD_LESS} if fewer events were sent than the survey found
         */
        public void requireAll(Survey survey) {
            if (sent < survey.wanted()) {
                throw new LocalException(
                        "TOLD_LESS",
                        ("run %s replayed only %s of the %s selected events, because the source was"
                                        + " truncated or stopped delivering. Run the replay again; events that were"
                                        + " already handled are skipped.")
                                .formatted(run, sent, survey.wanted()));
            }
        }
    }

    private final ConnectionFactory administrator;
    private final Source source;
    private final Selection selection;
    private final Target target;
    private final UUID run = Generators.timeBasedEpochGenerator().generate();

    /** @param administrator connects as a user who may write to every queue */
    public Replay(ConnectionFactory administrator, Source source, Selection selection, Target target) {
        this.administrator = administrator;
        this.source = source;
        this.selection = selection;
        this.target = target;
    }

    /** Counts the selected events, and sends nothing. */
    public Survey survey() throws InterruptedException {
        return Survey.of(source, selection, target);
    }

    /** Returns the reasons to refuse the replay. */
    public List<LocalException> refusals(Survey survey, Set<String> personalTypes, boolean force)
            throws IOException, TimeoutException, InterruptedException {
        try (Connection connection = administrator.newConnection("replay");
                Channel channel = connection.createChannel()) {
            int consumers =
                    channel.queueDeclarePassive(target.participant().queue()).getConsumerCount();
            var situation = new ReplayRefusals.Situation(
                    selection, target, survey, source.completeSince(), consumers, Instant.now());
            var refusals = new ArrayList<>(ReplayRefusals.certain(situation, personalTypes));
            if (!force) {
                refusals.addAll(ReplayRefusals.likely(situation));
            }
            return refusals;
        }
    }

    /**
     * Sends the selected events.
     *
     * @throws LocalException {@code NOT_WORKED_OFF} if the service does not take them from the queue
     */
    public Outcome send(LongConsumer progress) throws IOException, TimeoutException, InterruptedException {
        long start = System.nanoTime();
        try (Connection connection = administrator.newConnection("replay");
                Channel channel = connection.createChannel()) {
            channel.confirmSelect();
            var sender = new Sender(channel, progress);
            source.each(sender::accept);
            sender.flush();
            sender.awaitAtMost(0);
            return new Outcome(run, sender.sent, Duration.ofNanos(System.nanoTime() - start));
        }
    }

    private final class Sender {
        private final Channel channel;
        private final LongConsumer progress;
        private long sent;

        Sender(Channel channel, LongConsumer progress) {
            this.channel = channel;
            this.progress = progress;
        }

        void accept(StoredMessage it) {
            if (selection.includes(it) && target.consumes(it)) {
                var properties = target.isMissed()
                        ? Headers.with(it.properties(), SagaOrigin.RECOVERED, true)
                        : Replays.marked(it.properties(), run.toString());
                try {
                    // The default exchange reaches only this queue, and no other subscriber.
                    for (String queue : target.queuesFor(it)) {
                        channel.basicPublish("", queue, true, properties, it.body());
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                if (++sent % AT_ONCE == 0) {
                    flush();
                    awaitAtMost(MOST_WAITING);
                }
            }
        }

        void flush() {
            try {
                channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
                progress.accept(sent);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (TimeoutException e) {
                throw new LocalException(
                        "NOT_CONFIRMED",
                        "timed out waiting for the broker's publisher confirms after %s messages".formatted(sent),
                        e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LocalException("INTERRUPTED", "interrupted after %s messages".formatted(sent), e);
            }
        }

        void awaitAtMost(int waiting) {
            if (!Polling.until(DRAIN_TIMEOUT, () -> waiting() <= waiting)) {
                throw new LocalException(
                        "NOT_WORKED_OFF",
                        ("%s messages are still in %s after waiting %s (%s sent so far in run %s)."
                                        + " Check GET /health of the consuming service.")
                                .formatted(waiting(), target.participant().queue(), DRAIN_TIMEOUT, sent, run));
            }
        }

        private int waiting() {
            try {
                int most = 0;
                for (String queue : target.queues()) {
                    most = Math.max(most, channel.queueDeclarePassive(queue).getMessageCount());
                }
                return most;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
