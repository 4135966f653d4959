package dev.warren.internal.runtime;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Waits;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** What a check has found. Each line begins with a stable code. Thread-safe. */
final class Findings {
    static final String SAMPLED = "SAMPLED";

    /** A part of a check. */
    interface Part {
        void run(Findings findings) throws Exception;
    }

    private final Set<String> lines = new CopyOnWriteArraySet<>();

    void add(String code, String text) {
        lines.add(code + ": " + text);
    }

    void notChecked(String subject, String reason) {
        add("NOT_CHECKED", subject + ", because " + reason);
    }

    boolean has(String code) {
        return lines.stream().anyMatch(it -> it.startsWith(code + ":"));
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    /**
     * Runs a part on another thread, so that the deadline holds whatever it waits for. A part that fails or is too slow
     * keeps what it has found so far, and is listed as not checked.
     *
     * @return whether the part passed
     */
    boolean run(String subject, Duration timeout, Part part) throws InterruptedException {
        var own = new Findings();
        Thread thread = Waits.thread("check", () -> own.attempt(subject, part));
        thread.start();
        try {
            boolean ended = thread.join(timeout);
            lines.addAll(own.lines);
            if (!ended) {
                notChecked(subject, "the check did not end within %s ms".formatted(timeout.toMillis()));
            }
            return ended && own.lines.isEmpty();
        } finally {
            thread.interrupt();
        }
    }

    /** Runs a part on this thread, and lists it as not checked if it fails. */
    void attempt(String subject, Part part) throws InterruptedException {
        try {
            part.run(this);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | Error e) {
            notChecked(subject, "the check failed: " + reason(e));
        }
    }

    static String reason(Throwable e) {
        Throwable cause = Failures.deepest(e);
        return cause instanceof SQLException ? Failures.reason(cause) : Failures.describe(cause);
    }
}
