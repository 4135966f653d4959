package dev.warren.system.bench.runner;

import dev.warren.system.launcher.StripePart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** CPU time that processes have used since they started, with everything they have started themselves. Immutable. */
public record CpuTime(Map<String, Duration> used) {

    public static final String BROKER = "broker";
    public static final String DATABASE = "database";

    public static final String MAIL_SERVER = "mail sink";

    /** The sum of the services, the approver, the broker and the database. */
    public static final String WARREN = "warren";

    /** The sum of the processes that replace outside systems. */
    public static final String FAKES = "fakes";

    /** This process, without its children, which are counted separately. */
    public static final String DRIVER = "driver";

    /** The rest of this machine, if the operating system reports it. */
    public static final String OTHERS = "everything else on this machine";

    /** Linux reports 100 ticks per second to user programs, whatever its own tick rate is. */
    private static final long TICK_MILLIS = 10;

    private static final int CHILDREN_USER = 13;
    private static final int CHILDREN_SYSTEM = 14;
    private static final int IDLE = 4;
    private static final int WAITING = 5;

    public static CpuTime of(Map<String, Long> pids) {
        var used = new LinkedHashMap<String, Duration>();
        pids.forEach((name, pid) -> used.put(name, ofAll(pid)));
        used.put(DRIVER, ofOne(ProcessHandle.current()));
        var ours = used.values().stream().reduce(Duration.ZERO, Duration::plus);
        ofMachine().ifPresent(all -> used.put(OTHERS, all.minus(ours)));
        return new CpuTime(used);
    }

    /** Returns the milliseconds used since an earlier reading, divided by a number of orders or other units. */
    public Map<String, Double> millisPerUnitSince(CpuTime earlier, int units) {
        var each = new LinkedHashMap<String, Double>();
        used.forEach(
                (name, now) -> each.put(name, now.minus(earlier.used.get(name)).toNanos() / 1e6 / units));
        return each;
    }

    /** Returns {@link #WARREN}, {@link #FAKES}, or the name itself for the load generator and the rest of the machine. */
    public static String groupOf(String process) {
        return switch (process) {
            case MAIL_SERVER, StripePart.NAME -> FAKES;
            case DRIVER, OTHERS -> process;
            default -> WARREN;
        };
    }

    public static double sumOf(String group, Map<String, Double> byProcess) {
        return byProcess.entrySet().stream()
                .filter(it -> groupOf(it.getKey()).equals(group))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    private static Duration ofAll(long pid) {
        return ProcessHandle.of(pid).stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(process -> ofOne(process).plus(ofEnded(process)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration ofOne(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** The time of exited children, such as database sessions. Only Linux reports it. */
    private static Duration ofEnded(ProcessHandle process) {
        return words(Path.of("/proc/" + process.pid() + "/stat"))
                .map(words -> ticks(words, CHILDREN_USER).plus(ticks(words, CHILDREN_SYSTEM)))
                .orElse(Duration.ZERO);
    }

    private static Optional<Duration> ofMachine() {
        return words(Path.of("/proc/stat")).map(words -> {
            var all = Duration.ZERO;
            for (int n = 1; n <= 8; n++) {
                all = n == IDLE || n == WAITING ? all : all.plus(ticks(words, n));
            }
            return all;
        });
    }

    private static Duration ticks(String[] words, int n) {
        return Duration.ofMillis(TICK_MILLIS * Long.parseLong(words[n]));
    }

    /** The words of the first line, from the one after the name of a process, which may have spaces; empty if there is no such file. */
    private static Optional<String[]> words(Path file) {
        try (var lines = Files.lines(file)) {
            String line = lines.findFirst().orElseThrow();
            return Optional.of(line.substring(line.lastIndexOf(')') + 1).strip().split(" +"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
