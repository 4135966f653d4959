package dev.warren.messaging;

import dev.warren.internal.support.Settings;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * A retry schedule: how many times a failed message is retried, and after which delays, before it becomes a dead
 * letter. Immutable.
 *
 * {@snippet :
 * Retries forAnHour = Retries.times(5, Duration.ofSeconds(1)).then(60, Duration.ofMinutes(1));
 * Retries backOff = Retries.exponential(10, Duration.ofMillis(200), Duration.ofHours(1)).except(ParseException.class);
 * }
 *
 * <p>Handlers, sagas and deciders use the delays as given.
 *
 * <p>A retry waits in the outbox. The instance that stored it sends it within about 250 ms of its time, unless a
 * backlog is ahead of it. If that instance has stopped, it can be a few seconds late.
 *
 * <h2>Database errors</h2>
 *
 * <p>After an error that an unavailable database could explain, Warren makes a test write. If that fails, the message
 * waits and no attempt is counted. Otherwise these rules apply, in which several calls count as one attempt:
 *
 * <ul>
 *   <li>An error about values, such as a violated check constraint, makes a dead letter at once.
 *   <li>A duplicate key makes a dead letter after 2 calls of a handler, or 5 of a decider.
 *   <li>A foreign-key violation is retried, because an event can overtake the one that creates the referenced row.
 *   <li>A deadlock or a serialization failure fails the attempt after 5 calls. A decider is repeated until it succeeds.
 *   <li>A lost connection fails the attempt after 3 calls. So does a failover in the AWS JDBC wrapper, which a decider
 *       waits out.
 *   <li>{@code cached plan must not change result type}, which a migration causes once on each connection, fails the
 *       attempt after 20 calls of a handler, or 50 of a decider.
 *   <li>An {@code SQLException} without an SQLSTATE fails the attempt, for a decider after 3 calls.
 *   <li>A statement timeout or a lock timeout fails the attempt.
 *   <li>A missing table or privilege, or a full disk, fails a handler's attempt. In a decider, or in Warren's own
 *       tables before the handler is called, it is an outage.
 * </ul>
 *
 * <p>The storage of sagas follows the rules of a decider. A non-transactional handler is called once for each attempt.
 * An {@code Error} in a handler is a failed attempt too.
 *
 * @since 0.1.0
 */
public final class Retries {

    /** No retries: the message becomes a dead letter after its first failure. */
    public static final Retries NONE = new Retries(List.of(), Set.of());

    /** The default schedule: three retries after 1 second each, three after 10 seconds, and three after 60 seconds. */
    public static final Retries DEFAULT =
            times(3, Duration.ofSeconds(1)).then(3, Duration.ofSeconds(10)).then(3, Duration.ofMinutes(1));

    private static final int MOST = 10_000;
    /** Every inbox remembers for this long whether another copy of the message was handled. */
    private static final int MOST_DAYS = 7;

    private record Delay(Duration longest, boolean hasJitter) {

        Duration pick() {
            long millis = longest.toMillis();
            return hasJitter ? longest.minusMillis(ThreadLocalRandom.current().nextLong(millis / 2 + 1)) : longest;
        }
    }

    private final List<Delay> delays;
    private final Set<Class<? extends Throwable>> notRetried;

    private Retries(List<Delay> delays, Set<Class<? extends Throwable>> notRetried) {
        this.delays = delays;
        this.notRetried = notRetried;
    }

    /** Returns a schedule with a fixed delay. The limits of {@link #then(int, Duration)} apply. */
    public static Retries times(int times, Duration delay) {
        return NONE.then(times, delay);
    }

    /**
     * Returns a schedule with exponential back-off and jitter. The base delay starts at {@code first} and doubles up to
     * {@code longest}. Each actual delay is chosen at random between 50% and 100% of the base delay.
     *
     * @throws IllegalArgumentException if {@code longest} is shorter than {@code first}, or a limit of
     *     {@link #then(int, Duration)} is exceeded
     */
    public static Retries exponential(int times, Duration first, Duration longest) {
        requireDelay(first);
        requireDelay(longest);
        if (longest.compareTo(first) < 0) {
            throw new IllegalArgumentException("The longest retry delay must be at least the first, %s, but was %s"
                    .formatted(Settings.written(first), Settings.written(longest)));
        }
        return NONE.plus(
                times,
                Stream.iterate(first, step -> Collections.min(List.of(step.multipliedBy(2), longest)))
                        .map(step -> new Delay(step, true)));
    }

    /**
     * Returns this schedule followed by more retries with a fixed delay.
     *
     * @throws IllegalArgumentException if {@code times} is below 1, the delay is below 1 ms, or the whole schedule
     *     exceeds 10,000 retries or 7 days
     */
    public Retries then(int times, Duration delay) {
        requireDelay(delay);
        var fixed = new Delay(delay, false);
        return plus(times, Stream.generate(() -> fixed));
    }

    private static void requireDelay(Duration delay) {
        Settings.between("A retry delay", delay, Duration.ofMillis(1), Duration.ofDays(MOST_DAYS));
    }

    private Retries plus(int times, Stream<Delay> more) {
        if (times < 1 || times > MOST - delays.size()) {
            throw new IllegalArgumentException("times must be 1..%s but was %s".formatted(MOST - delays.size(), times));
        }
        var all = Stream.concat(delays.stream(), more.limit(times)).toList();
        Duration total = all.stream().map(Delay::longest).reduce(Duration.ZERO, Duration::plus);
        if (total.compareTo(Duration.ofDays(MOST_DAYS)) > 0) {
            throw new IllegalArgumentException(
                    ("Retry delays may add up to at most %s days, but their total was %s. After that time "
                                    + "the inbox may no longer detect a duplicate. Use fewer or shorter retries")
                            .formatted(MOST_DAYS, Settings.written(total)));
        }
        return new Retries(all, notRetried);
    }

    /**
     * Returns a copy that does not retry exceptions of this type: the message becomes a dead letter immediately.
     * Subtypes and causes also match.
     */
    public Retries except(Class<? extends Throwable> type) {
        var types = new HashSet<>(notRetried);
        types.add(type);
        return new Retries(delays, Set.copyOf(types));
    }

    /** Returns a copy with at most this many retries and without jitter, for deterministic tests. */
    public Retries limit(int most) {
        return new Retries(
                delays.stream()
                        .limit(most)
                        .map(it -> new Delay(it.longest(), false))
                        .toList(),
                notRetried);
    }

    /** Returns whether the exception is an instance of a type passed to {@link #except}. Causes are not checked. */
    public boolean excludes(Throwable failure) {
        return notRetried.stream().anyMatch(type -> type.isInstance(failure));
    }

    /**
     * Returns the delay before the next retry, or empty if no retries remain.
     *
     * @param attempts the number of failed attempts, from 1
     */
    public Optional<Duration> delayAfter(long attempts) {
        return attempts <= delays.size()
                ? Optional.of(delays.get((int) attempts - 1).pick())
                : Optional.empty();
    }
}
