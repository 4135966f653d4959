package dev.warren.system.launcher;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Prints one line for each step, with its result and duration. A terminal shows the seconds of a running step.
 * Thread-safe.
 */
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

    /** Prints the label, runs the step, and prints its result. */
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

    /** Prints a separate line during a step. */
    public synchronized void note(String line) {
        closeLine();
        out.println("      " + line);
    }

    private synchronized void begin(String what) {
        label = what;
        show("");
    }

    /** Overwrites the seconds after the label. No text is shorter than the one that it replaces. */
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
