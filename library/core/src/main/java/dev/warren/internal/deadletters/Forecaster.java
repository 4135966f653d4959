package dev.warren.internal.deadletters;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Trial;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Forecast;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tries messages and adds up the results, for one {@link Forecast}. Not thread-safe. */
public final class Forecaster {

    /** The service's other work waits for each group of this size. */
    static final int AT_ONCE = 100;

    private static final int TIMEOUT_SECONDS = 60;

    private final Trial trial;
    private final Map<String, Long> failing = new TreeMap<>();
    private long matching;
    private long skipped;

    public Forecaster(Trial trial) {
        this.trial = trial;
    }

    public long matching() {
        return matching;
    }

    void refused(String cause) {
        matching++;
        failing.merge(cause, 1L, Long::sum);
    }

    public void run(List<DeadLetter> letters, Predicate<DeadLetter> isSkipped)
            throws SQLException, InterruptedException {
        var tried = letters.stream().filter(isSkipped.or(trial::skips).negate()).toList();
        matching += letters.size();
        skipped += letters.size() - tried.size();
        for (int from = 0; from < tried.size(); from += AT_ONCE) {
            outcome(trial.of(tried.subList(from, Math.min(tried.size(), from + AT_ONCE))))
                    .forEach(reason -> failing.merge(reason, 1L, Long::sum));
        }
    }

    private static List<String> outcome(Future<List<String>> trial) throws SQLException, InterruptedException {
        try {
            return trial.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new SQLException("The forecast failed: " + Failures.reason(Failures.deepest(e)), e);
        } catch (TimeoutException e) {
            throw new SQLTimeoutException(
                    "The forecast timed out after %s s. Check the service's health, or select fewer messages of a slow handler"
                            .formatted(TIMEOUT_SECONDS),
                    e);
        } finally {
            trial.cancel(false);
        }
    }

    public Forecast result(Collection<String> warnings) {
        var byCause = new TreeMap<String, Long>();
        var reasons = failing.entrySet().stream().collect(Collectors.groupingBy(it -> CauseGroup.label(it.getKey())));
        reasons.forEach((cause, same) -> byCause.put(
                same.size() == 1 ? same.getFirst().getKey() : cause,
                same.stream().mapToLong(Map.Entry::getValue).sum()));
        return new Forecast(matching, Collections.unmodifiableMap(byCause), skipped, List.copyOf(warnings));
    }
}
