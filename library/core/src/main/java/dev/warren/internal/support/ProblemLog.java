package dev.warren.internal.support;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs a lasting problem when it starts, once a minute with a count, and when it ends. A subject, such as an exchange,
 * tells problems apart. Thread-safe.
 */
public final class ProblemLog {
    private static final long REMINDER_NANOS = Duration.ofMinutes(1).toNanos();

    /** Subjects can come from messages, so further ones share an entry. */
    private static final int MOST_SUBJECTS = 100;

    private static final String OTHERS = "";

    private static final class Problem {
        final long startedAt;
        long loggedAt;
        long count;
        String description = "";

        Problem(long now) {
            startedAt = now;
            loggedAt = now;
        }
    }

    private final Logger log;
    private final LongSupplier nanoTime;
    private final Map<String, Problem> problems = new LinkedHashMap<>();
    private volatile boolean isEmpty = true;

    public ProblemLog(Logger log) {
        this(log, System::nanoTime);
    }

    ProblemLog(Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
    }

    /** Counts an occurrence, and logs a warning if it is the first or a reminder is due. */
    public void occurred(String subject, String description) {
        occurred(subject, description, null);
    }

    /** @param cause its stack trace is logged with the first occurrence */
    public synchronized void occurred(String subject, String description, @Nullable Throwable cause) {
        long now = nanoTime.getAsLong();
        boolean hasRoom = problems.size() < MOST_SUBJECTS || problems.containsKey(subject);
        Problem problem = problems.computeIfAbsent(hasRoom ? subject : OTHERS, unused -> new Problem(now));
        isEmpty = false;
        problem.description = description;
        if (++problem.count == 1) {
            log.warn("{}", description, cause);
        } else if (now - problem.loggedAt >= REMINDER_NANOS) {
            problem.loggedAt = now;
            log.warn("{} ({})", description, summary(problem.count, problem.startedAt));
        }
    }

    /** Logs the message if the subject had a problem. Takes no lock while there is none. */
    public void ended(String subject, String message) {
        if (isEmpty) {
            return;
        }
        synchronized (this) {
            Problem problem = problems.remove(subject);
            if (problem != null) {
                problems.remove(OTHERS);
                isEmpty = problems.isEmpty();
                log.info("{} (the problem occurred {})", message, summary(problem.count, problem.startedAt));
            }
        }
    }

    /** Logs the message once if there was any problem, for a caller whose subjects are the causes of one condition. */
    public void allEnded(String message) {
        if (isEmpty) {
            return;
        }
        synchronized (this) {
            long count = problems.values().stream().mapToLong(it -> it.count).sum();
            problems.values().stream()
                    .findFirst()
                    .ifPresent(it -> log.info("{} (the problem occurred {})", message, summary(count, it.startedAt)));
            problems.clear();
            isEmpty = true;
        }
    }

    /** Returns the latest description of each problem that has not ended, oldest problem first. */
    public synchronized List<String> current() {
        return problems.values().stream().map(it -> it.description).toList();
    }

    private String summary(long count, long startedAt) {
        long seconds = Duration.ofNanos(nanoTime.getAsLong() - startedAt).toSeconds();
        return (count == 1 ? "once" : count + " times") + " in " + seconds + " s";
    }
}
