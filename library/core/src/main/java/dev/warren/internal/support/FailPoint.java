package dev.warren.internal.support;

import java.time.Duration;
import java.util.EnumSet;

/**
 * Named places at which a test can halt the process as a crash would, by the system property {@code warren.fail-point}: the name
 * of the point, optionally {@code :n} for the n-th time it is reached. Without the property a point does nothing.
 *
 * <p>The property {@code warren.fail-point.fallback} names a second point, for a program that never reaches the first.
 * It halts the process if it has been passed for five seconds, and the first point never was.
 */
public enum FailPoint {
    BEFORE_COMMIT,
    /** Committed, not acknowledged, not published. */
    AFTER_COMMIT,
    /** Published, perhaps not confirmed, still in the outbox. */
    AFTER_PUBLISH,
    /** Confirmed, still in the outbox. */
    AFTER_CONFIRM,
    /** As {@link #BEFORE_COMMIT}, in a transaction that decides about a passed deadline. */
    BEFORE_DEADLINE_COMMIT,
    /** As {@link #AFTER_COMMIT}, in a transaction that decided about a passed deadline. */
    AFTER_DEADLINE_COMMIT,
    /** An effect is asked for and committed; the call is not made. */
    BEFORE_EFFECT,
    /** The call is made (the provider has it in its books, the mail server all of the mail) and not answered. */
    EFFECT_UNANSWERED,
    /** The call is answered (captured, or the mail server's 250), and nobody has recorded it. */
    AFTER_EFFECT,
    /** An event is in the outbox, in a transaction of the application that is still open. */
    BEFORE_CALLERS_COMMIT,
    /** The application has committed it; the relay does not know. */
    AFTER_CALLERS_COMMIT,
    /** As {@link #BEFORE_COMMIT}, in a transaction in which a handler has run. */
    BEFORE_HANDLERS_COMMIT,
    /** As {@link #AFTER_COMMIT}, in a transaction in which a handler has run. */
    AFTER_HANDLERS_COMMIT;

    /** Those that a service with a decider comes to. */
    public static FailPoint[] ofDeciders() {
        return EnumSet.range(BEFORE_COMMIT, AFTER_EFFECT).toArray(FailPoint[]::new);
    }

    private static final long FALLBACK_DELAY_NANOS = Duration.ofSeconds(5).toNanos();
    private static volatile boolean isArmedPointReached;

    private final boolean isFallback = name().equals(System.getProperty("warren.fail-point.fallback"));
    private int left = hits(System.getProperty("warren.fail-point", ""));
    private long firstReachedAt;

    private int hits(String armed) {
        String[] parts = armed.split(":");
        if (!parts[0].equals(name())) {
            return 0;
        }
        return parts.length == 1 ? 1 : Integer.parseInt(parts[1]);
    }

    /** Halts the JVM at once, without shutdown hooks, if this point is armed and reached often enough. */
    public void reached() {
        if (left > 0) {
            count();
        } else if (isFallback && !isArmedPointReached) {
            fallBack();
        }
    }

    private synchronized void count() {
        isArmedPointReached = true;
        if (--left == 0) {
            Runtime.getRuntime().halt(137);
        }
    }

    private synchronized void fallBack() {
        if (firstReachedAt == 0) {
            firstReachedAt = System.nanoTime();
        } else if (System.nanoTime() - firstReachedAt > FALLBACK_DELAY_NANOS) {
            Runtime.getRuntime().halt(137);
        }
    }
}
