package dev.warren.messaging.deadletters;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.deadletters.CauseGroup;
import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.internal.deadletters.Refusal;
import dev.warren.internal.deadletters.UnpublishedEvents;
import dev.warren.internal.jdbc.BorrowedConnection;
import dev.warren.internal.jdbc.Failures;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * The predicted result of a redrive, based on the current code and data. See {@link DeadLetters#forecast}.
 *
 * @param matching the number of parked dead letters that match the filter
 * @param failing the number that would fail again, by cause: reasons that differ only in ids and numbers count as one
 * @param skipped the number that were not tried, because the work of a non-transactional handler cannot be rolled back,
 *     because only other instances have their handler, or because they are events that the broker refused
 * @param warnings what a recovery would repeat, as sentences; empty for a redrive
 * @since 0.1.0
 */
public record Forecast(long matching, Map<String, Long> failing, long skipped, List<String> warnings) {

    public Forecast {
        var byCause = new TreeMap<String, Long>();
        var reasons = failing.entrySet().stream().collect(Collectors.groupingBy(it -> CauseGroup.label(it.getKey())));
        reasons.forEach((cause, same) -> byCause.put(
                same.size() == 1 ? same.getFirst().getKey() : cause,
                same.stream().mapToLong(Map.Entry::getValue).sum()));
        failing = Collections.unmodifiableMap(byCause);
    }

    /** Creates a forecast without warnings. */
    public Forecast(long matching, Map<String, Long> failing, long skipped) {
        this(matching, failing, skipped, List.of());
    }

    /** Creates a forecast in which no dead letters were skipped. */
    public Forecast(long matching, Map<String, Long> failing) {
        this(matching, failing, 0);
    }

    /** Runs the service's handlers or decider on dead letters and rolls back the changes. Implemented by Warren. */
    public interface Trial {

        /** Tries the dead letters and returns the failure reason of each one that fails. */
        Future<List<String>> of(List<DeadLetter> letters);

        /** Returns whether a dead letter must not be tried. */
        default boolean skips(DeadLetter letter) {
            return false;
        }
    }

    /** For so many the service's other work waits. */
    private static final int AT_ONCE = 100;

    private static final int PATIENCE_SECONDS = 60;

    /** Returns the number of dead letters that would be handled successfully. */
    public long handled() {
        return matching
                - skipped
                - failing.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns a summary such as {@code 412 of 415 would be handled; 3 would fail again: no such user}. */
    @Override
    public String toString() {
        var words = new StringBuilder("%s of %s would be handled".formatted(handled(), matching));
        failing.forEach((reason, letters) -> words.append("; %s would fail again: %s".formatted(letters, reason)));
        if (skipped > 0) {
            words.append(
                    "; %s skipped because their handler is non-transactional or in another instance, or they were never published"
                            .formatted(skipped));
        }
        warnings.forEach(it -> words.append(". ").append(it));
        return words.toString();
    }

    public static Forecast of(
            List<UUID> selected,
            DeadLetterRows rows,
            DataSource database,
            Trial trial,
            UnpublishedEvents unpublished,
            Refusal.Rule refusal)
            throws SQLException, InterruptedException {
        var ids = selected.iterator();
        var failing = new TreeMap<String, Long>();
        long matching = 0;
        long skipped = 0;
        while (ids.hasNext()) {
            var letters = new ArrayList<DeadLetter>();
            var tried = new ArrayList<DeadLetter>();
            try (var borrowed = BorrowedConnection.forReading(database)) {
                while (ids.hasNext() && hasRoom(letters)) {
                    rows.find(borrowed.connection(), ids.next(), Integer.MAX_VALUE)
                            .ifPresent(letters::add);
                }
                for (DeadLetter letter : letters) {
                    Optional<Refusal> refused = refusal.of(borrowed.connection(), letter);
                    if (refused.isPresent()) {
                        failing.merge(refused.get().cause(), 1L, Long::sum);
                    } else if (unpublished.includes(letter) || trial.skips(letter)) {
                        skipped++;
                    } else {
                        tried.add(letter);
                    }
                }
            }
            matching += letters.size();
            outcome(trial.of(tried)).forEach(reason -> failing.merge(reason, 1L, Long::sum));
        }
        return new Forecast(matching, failing, skipped);
    }

    /** One large body at a time is in memory. */
    private static boolean hasRoom(List<DeadLetter> letters) {
        return letters.isEmpty()
                || letters.size() < AT_ONCE && letters.getLast().bodySize() <= MessageSize.SMALL;
    }

    /** @hidden */
    public static List<String> outcome(Future<List<String>> trial) throws SQLException, InterruptedException {
        try {
            return trial.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new SQLException("The forecast failed: " + Failures.reason(Failures.deepest(e)), e);
        } catch (TimeoutException e) {
            throw new SQLTimeoutException(
                    "The forecast timed out after %s s. Check the service's health, or select fewer messages of a slow handler"
                            .formatted(PATIENCE_SECONDS),
                    e);
        } finally {
            trial.cancel(false);
        }
    }
}
