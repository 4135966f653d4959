package dev.warren.internal.decider;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.Effects;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Performs effects on threads of their own, a bounded number at a time, in the order in which they were asked for, as long as their dependency is
 * up. An effect that is equal to one already under way or waiting is not started again. Thread-safe.
 */
public final class EffectRunner<I, F> {

    private static final Logger log = LoggerFactory.getLogger(EffectRunner.class);

    private static final String FAILED = "failed";

    /** No more deliveries are taken beyond this memory. */
    private static final long ROOM = Runtime.getRuntime().maxMemory() / 16;

    /** The last batch can add the effects of all large deliveries. Further effects are left to their deadlines. */
    private static final long MOST_BYTES = ROOM + MessageSize.room();

    private static final Duration[] TIMES = LongStream.of(10, 50, 250, 1_000, 5_000, 30_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    /** An effect, and the step of a trace in which it was asked for. */
    public record Asked<F>(F effect, SpanContext trace) {}

    private final Effects<I, F> effects;
    private final Tracing tracing;
    private final MeterRegistry meters;
    private final ExecutorService threads;
    private final Dependency dependency;
    private final BiConsumer<I, SpanContext> results;
    private final Semaphore places;

    /** The most effects under way and waiting; one more is left to the deadline of its state. */
    private final int backlog;

    /** The memory of the effects that are running or queued. */
    private final AtomicLong bytes = new AtomicLong();

    /** With the memory that each was counted with. */
    private final Map<F, Long> underWay = new ConcurrentHashMap<>();

    /** A queue and not waiting threads: a backlog of effects would otherwise fill a small heap with their stacks. */
    private final Queue<Asked<F>> waiting = new ConcurrentLinkedQueue<>();

    /** @param results takes each result and the step that it came of; must not block */
    public EffectRunner(
            Effects<I, F> effects,
            MessagingConfiguration configuration,
            Machine machine,
            MeterRegistry meters,
            BiConsumer<I, SpanContext> results) {
        this.effects = effects;
        this.tracing = machine.tracing();
        this.meters = meters;
        this.threads = machine.effectThreads();
        this.dependency = new Dependency(
                effects.dependency(), configuration.probeInterval(), machine.clock(), effects::unavailableReason);
        this.results = results;
        this.places = new Semaphore(configuration.effectConcurrency());
        this.backlog = configuration.effectBacklog();
        timer(FAILED);
        Gauge.builder("warren.effects.pending", this, it -> it.pending() + it.pendingInOwnQueues())
                .description("Effects (calls to an external dependency) that are running or queued")
                .register(meters);
        Gauge.builder("warren.dependency.available", dependency, it -> it.isUp() ? 1 : 0)
                .tag("dependency", dependency.name())
                .description("1 while the external dependency is available, 0 while its circuit breaker suspends calls")
                .register(meters);
    }

    public Dependency dependency() {
        return dependency;
    }

    public int pending() {
        return underWay.size();
    }

    private int pendingInOwnQueues() {
        return effects instanceof QueuedEffects<I, F> own ? own.pending() : 0;
    }

    /**
     * Whether more may be asked for. Half of the backlog is kept free for what is taken already. A dependency that is down and has nothing to
     * be probed with gets something.
     */
    public boolean hasRoom() {
        return dependency.isUp() ? isHalfEmpty() : waiting.isEmpty() && dependency.awaitsProbe();
    }

    private boolean isHalfEmpty() {
        return pending() < (backlog + 1) / 2 && bytes.get() < ROOM;
    }

    /** Why no more may be asked for now, or null; asked by whoever only wants to know, as {@link #hasRoom} may let a probe pass. */
    public @Nullable String congestion() {
        if (!dependency.isUp()) {
            String why = effects.unavailableReason().map(" (%s)"::formatted).orElse("");
            return dependency.name() + " is down" + why + ": messages stay queued until an automatic probe succeeds";
        }
        return isHalfEmpty() ? null : "%s calls to %s are running or queued".formatted(pending(), dependency.name());
    }

    /** Starts an effect as soon as there is a place for it and its dependency is up; never blocks. */
    public void start(Asked<F> asked) {
        if (effects instanceof QueuedEffects<I, F> own
                && own.enqueue(
                        asked.effect(),
                        threads,
                        () -> perform(asked.effect(), asked.trace()),
                        input -> results.accept(input, asked.trace()))) {
            return;
        }
        long size = size(asked.effect());
        if (pending() < backlog && bytes.get() < MOST_BYTES && underWay.putIfAbsent(asked.effect(), size) == null) {
            bytes.addAndGet(size);
            waiting.add(asked);
            startWaiting();
        }
    }

    /**
     * Starts what waits and may start. Whoever adds and whoever leaves a place both look, and look again after giving a place back: nobody
     * is left waiting. To be called regularly besides, because time alone opens the way to a probe.
     */
    public void startWaiting() {
        while (!waiting.isEmpty() && places.tryAcquire()) {
            if (!dependency.mayBeCalled()) {
                places.release();
                return;
            }
            Asked<F> next = waiting.poll();
            if (next == null) {
                dependency.notCalled();
                places.release();
            } else {
                launch(next);
            }
        }
    }

    private void launch(Asked<F> next) {
        try {
            threads.execute(() -> {
                try {
                    perform(next.effect(), next.trace());
                } finally {
                    places.release();
                    startWaiting();
                }
            });
        } catch (RejectedExecutionException e) {
            // The service stops: the deadline of the waiting state asks again after the next start.
            forget(next.effect());
            dependency.notCalled();
            places.release();
        }
    }

    private void perform(F effect, SpanContext trace) {
        I result = null;
        String outcome = FAILED;
        long begun = System.nanoTime();
        Span span = tracing.performing(dependency.name(), effect, trace);
        try (var inTrace = MDC.putCloseable("trace_id", trace.getTraceId());
                var inSpan = span.makeCurrent()) {
            FailPoint.BEFORE_EFFECT.reached();
            I answer = Objects.requireNonNull(
                    effects.perform(effect),
                    "Effects.perform returned null; it must return a result even if the outcome is unknown");
            outcome = effects.outcome(answer);
            FailPoint.AFTER_EFFECT.reached();
            result = answer;
        } catch (RuntimeException | Error e) {
            log.error(
                    "Effect {} threw an exception and has no result. The decider can request it again when the"
                            + " deadline of its state expires. Make Effects.perform return a result even if the call"
                            + " fails",
                    effect.getClass().getSimpleName(),
                    e);
        } finally {
            // Before the result is handed over, because its decision may ask for an equal effect; and only once: by
            // then it may be that one's entry.
            forget(effect);
        }
        timer(outcome).record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        if (result == null) {
            // A defect, which says nothing about the dependency.
            dependency.notCalled();
            Tracing.fail(span, "defect");
        } else {
            boolean isOutage = effects.isOutage(result);
            dependency.called(!isOutage);
            Tracing.end(span, isOutage ? "outage" : null);
            results.accept(result, span.getSpanContext());
        }
    }

    private void forget(F effect) {
        if (underWay.remove(effect) instanceof Long size) {
            bytes.addAndGet(-size);
        }
    }

    /** The batch is committed, so a defect of the estimate must not keep its effects from starting. */
    private long size(F effect) {
        try {
            return effects.bytes(effect);
        } catch (RuntimeException e) {
            log.error(
                    "Effects.bytes failed for {}, which counts as 0 bytes. Fix the cause",
                    effect.getClass().getSimpleName(),
                    e);
            return 0;
        }
    }

    /** Times every effect by its outcome, waiting for its turn left aside; one that throws, or has no result, has failed. */
    private Timer timer(String outcome) {
        return Timer.builder("warren.effects")
                .description("Duration of calls to an external dependency, by outcome")
                .tags("dependency", dependency.name(), "outcome", outcome)
                .serviceLevelObjectives(TIMES)
                .register(meters);
    }

    /**
     * Waits for what is under way, up to {@code limit}; what is not done by then, or was not started, is resumed by its deadline after
     * the next start.
     */
    public void close(Duration limit) throws InterruptedException {
        if (effects instanceof QueuedEffects<I, F> own) {
            own.stop();
        }
        threads.shutdown();
        if (!threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            List<Runnable> returns = effects instanceof QueuedEffects<I, F> own ? own.abort() : List.of();
            threads.shutdownNow();
            if (!returns.isEmpty()) {
                // Another process repeats them at once, so they get a moment to end.
                var unused = threads.awaitTermination(1, TimeUnit.SECONDS);
                returns.forEach(Runnable::run);
            }
        }
    }
}
