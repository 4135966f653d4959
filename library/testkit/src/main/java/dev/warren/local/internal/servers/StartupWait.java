package dev.warren.local.internal.servers;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Polling;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Waits for a server to start. A slow machine can exceed any fixed timeout, so the wait continues for as long as the
 * server makes progress. One instance serves one wait, on one thread.
 */
public final class StartupWait {
    /** Ends the wait for a server that is busy but never becomes ready. */
    static final Duration LONGEST = Duration.ofMinutes(30);

    /** The time in which a server must make progress. */
    private static final Duration PERIOD = Duration.ofMinutes(2);

    /** 5% of one processor. An idle server uses less for its timers and for answering the checks. */
    private static final Duration LEAST_CPU = PERIOD.dividedBy(20);

    /** On macOS, the JDK knows only the CPU time of its own process. */
    private static final boolean MAC = System.getProperty("os.name").startsWith("Mac");

    private final LongSupplier work;
    private final long leastWork;
    private final LongSupplier nanoTime;
    private final long start;
    private long periodStart;
    private long workBefore;

    StartupWait(LongSupplier work, long leastWork, LongSupplier nanoTime) {
        this.work = work;
        this.leastWork = leastWork;
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
        this.periodStart = start;
    }

    /** Progress is the CPU time of the process and its children. */
    public static StartupWait of(RunningProcess process) {
        return of(() -> Optional.of(process));
    }

    /** The same for a process that is not known at first. */
    public static StartupWait of(Supplier<Optional<RunningProcess>> process) {
        return new StartupWait(
                () -> process.get().map(StartupWait::cpuNanos).orElse(0L), LEAST_CPU.toNanos(), System::nanoTime);
    }

    /** Progress is any increase of a count, such as that of the server's log lines. */
    public static StartupWait whileGrowing(LongSupplier count) {
        return new StartupWait(count, 1, System::nanoTime);
    }

    /** Blocks until the condition holds or the wait is over, and returns whether the condition held. */
    public boolean until(BooleanSupplier condition) {
        while (!Polling.until(PERIOD, condition)) {
            if (isOver()) {
                return false;
            }
        }
        return true;
    }

    /** The same for a condition that is expensive to check, which is checked once in each interval. */
    public boolean until(Duration interval, BooleanSupplier condition) {
        while (!Polling.until(PERIOD, interval, condition)) {
            if (isOver()) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the server has made no progress in the last period, or has taken the longest allowed time. */
    public boolean isOver() {
        long now = nanoTime.getAsLong();
        if (now - periodStart < PERIOD.toNanos()) {
            return false;
        }
        long done = work.getAsLong();
        if (done - workBefore < leastWork || now - start >= LONGEST.toNanos()) {
            return true;
        }
        periodStart = now;
        workBefore = done;
        return false;
    }

    /** Returns the time since the wait began, for an error message. */
    public long seconds() {
        return Duration.ofNanos(nanoTime.getAsLong() - start).toSeconds();
    }

    static long cpuNanos(RunningProcess process) {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(handle -> Stream.concat(Stream.of(handle), handle.descendants()))
                .flatMap(handle ->
                        (MAC ? cpuTimeFromPs(handle.pid()) : handle.info().totalCpuDuration()).stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }

    private static Optional<Duration> cpuTimeFromPs(long pid) {
        return Command.of("ps", "-o", "time=", "-p", Long.toString(pid)).run().lines().stream()
                .map(String::strip)
                .filter(line -> line.matches("(\\d+:)+\\d+([.,]\\d+)?"))
                .map(StartupWait::parseCpuTime)
                .findFirst();
    }

    /** Reads the whole seconds of {@code [HOURS:]MINUTES:SECONDS[.HUNDREDTHS]}. */
    static Duration parseCpuTime(String text) {
        long seconds = 0;
        for (String field : text.replaceFirst("[.,].*", "").split(":")) {
            seconds = seconds * 60 + Long.parseLong(field);
        }
        return Duration.ofSeconds(seconds);
    }
}
