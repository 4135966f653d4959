package dev.warren.internal.requests;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.requests.RegistryEvent.Left;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Supervisor;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says that this instance is alive, at once and then at its interval, on a thread of its own, so that work never looks like death.
 * Thread-safe, never blocks the caller.
 *
 * <p>Heartbeats are not confirmed and not stored: the next one says the same.
 */
final class HeartbeatSender {

    private static final Logger log = LoggerFactory.getLogger(HeartbeatSender.class);

    private final ProblemLog problems = new ProblemLog(log);
    private final ReconnectingConnection link;
    private final EventMessages<RegistryEvent> messages;
    private final Clock clock;
    private final Runnable eachTime;
    private final LongAdder said = new LongAdder();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("heartbeat").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    private volatile @Nullable String problem;
    // From here on only on the heartbeat thread.
    private @Nullable Supplier<Heartbeat> announced;
    private @Nullable ScheduledFuture<?> next;
    private @Nullable Channel channel;
    private long sequence;

    /** @param eachTime done before each heartbeat, on the heartbeat thread */
    HeartbeatSender(
            ReconnectingConnection link, EventMessages<RegistryEvent> messages, Clock clock, Runnable eachTime) {
        this.link = link;
        this.messages = messages;
        this.clock = clock;
        this.eachTime = eachTime;
        // A heartbeat after the goodbye would bring the instance back into every view.
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.setRemoveOnCancelPolicy(true);
    }

    /** Says it from now on, asked for each time on the heartbeat thread; what was said before is replaced. */
    void start(Supplier<Heartbeat> said) {
        thread.execute(() -> {
            announced = said;
            beatIn(0);
        });
    }

    /**
     * Brings the next heartbeat forward to a random moment within that time, if it is not due sooner. However many ask for it, it is one
     * heartbeat, and in the long run there are no more of them. Does nothing before the start.
     */
    void hurry(Duration within) {
        thread.execute(() -> {
            long delay = ThreadLocalRandom.current().nextLong(within.toMillis() + 1);
            if (announced != null && (next == null || next.getDelay(TimeUnit.MILLISECONDS) > delay)) {
                beatIn(delay);
            }
        });
    }

    long said() {
        return said.sum();
    }

    /** To be called when a heartbeat of this instance has come back from the broker. */
    void accepted() {
        problem = null;
    }

    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private void beatIn(long millis) {
        if (next != null) {
            next.cancel(false);
        }
        next = thread.schedule(
                Supervisor.PROCESS.restarting("heartbeat", thread::isShutdown, this::beat),
                millis,
                TimeUnit.MILLISECONDS);
    }

    private void beat() {
        eachTime.run();
        Heartbeat heartbeat = Objects.requireNonNull(
                        announced,
                        "Internal error: a service registry heartbeat was due before this instance was registered")
                .get();
        // A blocked connection would take it, and the broker would take it much later.
        if (!link.isBlocked()) {
            say(heartbeat);
        }
        long interval = heartbeat.interval().toMillis();
        // Up to a tenth sooner, so that instances that were started together do not beat together.
        beatIn(interval - ThreadLocalRandom.current().nextLong(interval / 10 + 1));
    }

    /** Publishes for another instance; false if the broker takes nothing. */
    CompletableFuture<Boolean> relay(RegistryEvent event) {
        return CompletableFuture.supplyAsync(() -> !link.isBlocked() && say(event), thread)
                .completeOnTimeout(false, 2, TimeUnit.SECONDS);
    }

    private boolean say(RegistryEvent event) {
        try {
            publish(event);
            said.increment();
            problems.allEnded("Service registry messages are published again");
            return true;
        } catch (IOException | ShutdownSignalException e) {
            log.debug("Could not publish a service registry message: {}", e.getMessage());
        } catch (RuntimeException e) {
            problems.occurred(
                    "publishing",
                    "Could not publish a service registry message; heartbeats continue at the next interval",
                    e);
        }
        return false;
    }

    private void publish(RegistryEvent event) throws IOException {
        // The broker refuses a heartbeat by closing the channel afterwards.
        var closed = channel == null ? null : channel.getCloseReason();
        if (closed != null && BrokerFailures.isMissingRight(closed)) {
            boolean isNew = problem == null;
            problem = "This instance is not listed in the service registry: %s. Grant the permission"
                    .formatted(BrokerFailures.reply(closed));
            if (isNew) {
                log.warn("{}", problem);
            }
        }
        if (channel == null || !channel.isOpen()) {
            channel = link.channel();
        }
        var at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        var message = messages.write(new PublishedEvent(event, ++sequence, at), null, SpanContext.getInvalid());
        var properties = message.properties().builder().deliveryMode(1).build();
        channel.basicPublish(Definitions.REGISTRY, "", properties, message.body());
    }

    void leave() {
        thread.execute(() -> {
            if (announced != null) {
                if (next != null) {
                    next.cancel(false);
                }
                Heartbeat last = announced.get();
                say(new Left(last.instanceId(), last.service()));
                announced = null;
            }
        });
    }

    /** Leaves, if that was not said before. Blocks for at most a second. */
    void stop() throws InterruptedException {
        leave();
        thread.shutdown();
        thread.awaitTermination(1, TimeUnit.SECONDS);
    }
}
