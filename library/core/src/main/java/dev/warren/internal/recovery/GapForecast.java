package dev.warren.internal.recovery;

import dev.warren.internal.events.Message;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Forecast;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tries the first missing events with the dry run that dead letters use. Use each object once. */
public final class GapForecast implements Comparison.Sink {

    private static final int MOST_EVENTS = 1_000;
    private static final int AT_ONCE = 100;

    private final Forecast.Trial trial;
    private final Instant now;
    private final Map<String, Long> failing = new TreeMap<>();
    private int matching;
    private int skipped;

    public GapForecast(Forecast.Trial trial, Instant now) {
        this.trial = trial;
        this.now = now;
    }

    @Override
    public boolean accept(Comparison.Batch batch) throws SQLException, InterruptedException {
        var letters = batch.missing().stream()
                .limit(MOST_EVENTS - matching)
                .map(this::letter)
                .toList();
        var tried = letters.stream().filter(it -> !trial.skips(it)).toList();
        matching += letters.size();
        skipped += letters.size() - tried.size();
        for (int from = 0; from < tried.size(); from += AT_ONCE) {
            Forecast.outcome(trial.of(tried.subList(from, Math.min(tried.size(), from + AT_ONCE))))
                    .forEach(reason -> failing.merge(reason, 1L, Long::sum));
        }
        // Later events can add warnings.
        return true;
    }

    private DeadLetter letter(Candidate event) {
        Message message = event.message();
        return new DeadLetter(
                message.id(),
                event.id().toString(),
                event.subscriber().type(),
                "missing",
                event.subscriber().recipient().label(),
                0,
                now,
                now,
                DeadLetter.Status.PARKED,
                1,
                message.properties(),
                message.body(),
                message.body().length);
    }

    public Forecast result(Collection<String> warnings) {
        return new Forecast(matching, Collections.unmodifiableMap(failing), skipped, List.copyOf(warnings));
    }
}
