package dev.warren.saga;

import dev.warren.internal.consume.Limits;
import java.time.Duration;

/**
 * The code that performs an {@link Effect}. Create it with {@link Effect#handledBy}.
 *
 * <p>The code runs on a virtual thread, outside any transaction. It may block, and is interrupted at its step's
 * timeout. It must be thread-safe. It can be called again for the same step, with the same idempotency key, so pass that key to
 * the other system.
 *
 * <p>Throw {@link dev.warren.messaging.NonRetryableException} if the other system refused and nothing happened. The
 * step then fails immediately. After any other exception the outcome is unknown: the call is retried, and finally
 * compensated.
 *
 * <p>Each process runs up to {@code messaging.effect-concurrency} calls of each effect. Further calls wait in the
 * database, in order, and their timeouts start with the call. A call that ignores its interruption keeps its place, and
 * health reports it.
 *
 * <p>A shutdown gives a running call four seconds, and then interrupts it. Another process repeats it at once, without
 * using a retry, even if the step is then compensated. After a crash, another process repeats the call about a minute
 * later, unless its timeout ends the attempt first. A lost call counts as an attempt, and parks the instance after
 * three repetitions beyond its retries. A process that cannot reach the database for that minute also counts as gone,
 * so its call can overlap the repetition.
 *
 * @param calls the most in each period; 0 without a {@linkplain #rateLimit rate limit}
 * @since 0.1.0
 */
public record EffectHandler(
        String name, Effect.Call<Object, Object> call, int calls, Duration period, boolean hasCircuitBreaker) {

    public EffectHandler(String name, Effect.Call<Object, Object> call) {
        this(name, call, 0, Duration.ZERO, false);
    }

    /**
     * Returns a copy that starts at most this many calls in each period, counted separately in each instance. The others
     * wait in the database, where they use no attempts and their timeouts do not run.
     *
     * @param calls from 1 to 1,000,000
     * @param period from 1 ms to 1 minute
     * @throws IllegalArgumentException if a value is out of range
     */
    public EffectHandler rateLimit(int calls, Duration period) {
        Limits checked = Limits.NONE.withRate(calls, period);
        return new EffectHandler(name, call, checked.calls(), checked.period(), hasCircuitBreaker);
    }

    /**
     * Returns a copy that stops calling in an instance in which ten different calls have failed without a success in
     * between. Those failures do not fail their steps. Calls then wait in the database, and one is tried every five
     * seconds until one succeeds. A {@link dev.warren.messaging.NonRetryableException} never opens the breaker.
     *
     * <p>With little traffic, the first calls of an outage use up their retries before the breaker opens. Give the step
     * a schedule that outlasts an outage, such as {@code Retries.times(3, ofSeconds(10)).then(60, ofMinutes(1))}.
     */
    public EffectHandler circuitBreaker() {
        return new EffectHandler(name, call, calls, period, true);
    }

    /** Returns a copy that runs a task before each call, such as a wait for the start of the application. */
    public EffectHandler after(Runnable task) {
        Effect.Call<Object, Object> both = (request, idempotencyKey) -> {
            task.run();
            return call.perform(request, idempotencyKey);
        };
        return new EffectHandler(name, both, calls, period, hasCircuitBreaker);
    }
}
