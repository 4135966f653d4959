package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import dev.warren.system.text.TerminalWriter;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that prints to the writers of its command line. */
public abstract class WritingCommand implements Callable<Integer> {

    @Spec
    protected CommandSpec spec;

    protected final PrintWriter out() {
        return new TerminalWriter(spec.commandLine().getOut());
    }

    protected final PrintWriter err() {
        return new TerminalWriter(spec.commandLine().getErr());
    }

    /** @throws LocalException {@code BAD_OPTION} if the value is below the minimum */
    protected static int atLeast(int least, String option, int value) {
        if (value < least) {
            throw new LocalException("BAD_OPTION", "%s must be %s or more but was %s".formatted(option, least, value));
        }
        return value;
    }

    /** Returns the given seed, or else a new one that is short enough to type. */
    protected static long seed(@Nullable Long given) {
        return given == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000) : given;
    }
}
