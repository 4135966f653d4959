package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.text.TerminalWriter;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that tells its results where the command line has it told. */
public abstract class WritingCommand implements Callable<Integer> {

    @Spec
    protected CommandSpec spec;

    protected final PrintWriter out() {
        return new TerminalWriter(spec.commandLine().getOut());
    }

    protected final PrintWriter err() {
        return new TerminalWriter(spec.commandLine().getErr());
    }

    /** @throws LocalException {@code BAD_OPTION} if it is less */
    protected static int atLeast(int least, String option, int value) {
        if (value < least) {
            throw new LocalException("BAD_OPTION", "%s must be %s or more but was %s".formatted(option, least, value));
        }
        return value;
    }

    /** The one that was given; otherwise a new one, short enough to be typed again. */
    protected static long seed(@Nullable Long given) {
        return given == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000) : given;
    }
}
