package dev.warren.system.chaos.runner;

import dev.warren.fixtures.Together;
import dev.warren.local.errors.LocalException;
import dev.warren.system.text.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import me.tongfei.progressbar.ProgressBar;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a workload, applies a schedule of faults to it, and checks that it kept its invariants. */
public record FaultRunner<F>(Workload<F> workload, RunFolder folder, PrintWriter out) {

    private static final Logger log = LoggerFactory.getLogger(FaultRunner.class);
    private static final int MAX_PRINTED_VIOLATIONS = 20;

    /**
     * A fault after it was applied. Its times count from the start of the schedule.
     *
     * @param failures why it could not be injected or reverted; empty if it could
     */
    public record Applied<F>(F planned, Duration begun, Duration reverted, List<String> failures) {

        public Duration took() {
            return reverted.minus(begun);
        }
    }

    /** @param violations the broken invariants, and the faults that could not be injected or reverted */
    public record Result<F>(List<Applied<F>> faults, List<String> violations) {

        public int exitCode() {
            return violations.isEmpty() ? 0 : 1;
        }
    }

    /**
     * Blocks for the whole run. The caller stops the system afterwards.
     *
     * @param schedule sequences of faults, which are applied concurrently with each other
     * @param report returns the lines to print. The last one is a summary, which follows the violations
     */
    public Result<F> run(List<List<F>> schedule, Function<Result<F>, List<String>> report) throws Exception {
        List<F> planned = schedule.stream().flatMap(List::stream).toList();
        folder.write("schedule.txt", planned);

        List<Applied<F>> faults;
        var violations = new ArrayList<String>();
        try (var bar = Progress.of("faults", planned.size()).build()) {
            bar.setExtraMessage("starting");
            workload.start();
            faults = apply(schedule, bar);
            faults.forEach(fault -> violations.addAll(fault.failures()));
            bar.setExtraMessage("waiting until the system is idle");
            workload.awaitIdle();
            bar.setExtraMessage("checking");
            violations.addAll(workload.check(faults));
        }
        folder.write(RunFolder.VIOLATIONS, violations);

        var result = new Result<>(faults, violations);
        print(report.apply(result), violations);
        return result;
    }

    private List<Applied<F>> apply(List<List<F>> schedule, ProgressBar bar) {
        long start = System.nanoTime();
        var applied = new CopyOnWriteArrayList<Applied<F>>();
        Together.run(schedule.stream()
                .map(sequence -> () -> sequence.forEach(planned -> applied.add(apply(planned, start, bar)))));
        return applied;
    }

    private Applied<F> apply(F planned, long start, ProgressBar bar) {
        try {
            Fault fault = workload.awaitDue(planned);
            bar.setExtraMessage(String.valueOf(planned));
            Duration begun = since(start);
            var failures = new ArrayList<String>();
            attempt(fault.inject(), planned + " could not be injected", failures);
            attempt(fault.revert(), planned + " could not be reverted", failures);
            bar.step();
            return new Applied<>(planned, begun, since(start), failures);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "Interrupted during the fault " + planned, e);
        }
    }

    private static void attempt(Fault.Step step, String message, List<String> failures) throws InterruptedException {
        try {
            step.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            // A later failure may end the run before its report.
            log.warn(message, e);
            failures.add(message + ": " + e);
        }
    }

    private void print(List<String> report, List<String> violations) {
        report.subList(0, report.size() - 1).forEach(out::println);
        violations.stream().limit(MAX_PRINTED_VIOLATIONS).forEach(out::println);
        if (violations.size() > MAX_PRINTED_VIOLATIONS) {
            out.println("All violations are in " + folder.violations());
        }
        out.println(report.getLast());
        out.flush();
    }

    /** Formats a time for a report, such as {@code 1.5 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1e3);
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }
}
