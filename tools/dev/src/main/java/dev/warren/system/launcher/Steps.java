package dev.warren.system.launcher;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Progress, one line a step: what, then what came of it and how long it took. In a terminal the seconds of a long step are counted. Thread-safe. */
public final class Steps {
    private static final int COUNTED_FROM = 2;

    private final PrintStream out;
    private final boolean isTerminal;
    private String label = "";
    private boolean lineIsOpen;

    public Steps() {
        this(System.out, Boolean.getBoolean("warren.terminal"));
    }

    public Steps(PrintStream out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /** Says what begins, does it, and says what came of it. */
    public void step(String what, Supplier<String> work) {
        long start = System.nanoTime();
        begin(what);
        String outcome;
        try (var counter = Executors.newSingleThreadScheduledExecutor()) {
            if (isTerminal) {
                counter.scheduleAtFixedRate(
                        () -> show(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s"),
                        COUNTED_FROM,
                        1,
                        TimeUnit.SECONDS);
            }
            outcome = work.get();
        } catch (RuntimeException e) {
            closeLine();
            throw e;
        }
        show(String.format(Locale.ROOT, "%s (%.1f s)", outcome, (System.nanoTime() - start) / 1e9));
        closeLine();
    }

    /** A line of its own within a step. */
    public synchronized void note(String line) {
        closeLine();
        out.println("      " + line);
    }

    private synchronized void begin(String what) {
        label = what;
        show("");
    }

    /** Behind the label, over the count: nothing is shorter than what it replaces. */
    private synchronized void show(String text) {
        if (isTerminal || !lineIsOpen) {
            out.printf("%s  %-22s ", lineIsOpen ? "\r" : "", label);
        }
        out.print(text);
        out.flush();
        lineIsOpen = true;
    }

    private synchronized void closeLine() {
        if (lineIsOpen) {
            out.println();
            lineIsOpen = false;
        }
    }
}
