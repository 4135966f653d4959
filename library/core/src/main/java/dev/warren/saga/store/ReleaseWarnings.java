package dev.warren.saga.store;

import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the changes under which an instance can continue, but may go wrong. They can be intended, so they do not prevent
 * a start. Use each object for one check.
 */
final class ReleaseWarnings {
    private final Programs programs;
    private final Map<String, List<StepLinks.Link>> former;
    private final Map<String, List<StepLinks.Link>> missing = new HashMap<>();
    private final Map<Map.Entry<String, String>, Long> counts = new HashMap<>();

    /** @param former the links of the recorded definitions, by fingerprint */
    ReleaseWarnings(Programs programs, Map<String, List<StepLinks.Link>> former) {
        this.programs = programs;
        this.former = former;
    }

    void checkActive(SagaKey key, String progress, SagaState<?> state) {
        var program = Objects.requireNonNull(programs.steps(key.saga()));
        var lost = missing.computeIfAbsent(
                String.valueOf(SagaRows.stamp(progress).definition()),
                it -> program.links.missing(former.getOrDefault(it, List.of())));
        program.links
                .problem(key.key(), state, program.steps().isCommitted(state), lost)
                .ifPresent(it -> add(key.saga(), it));
        try {
            program.keptEvents.requireNoLoss(progress);
        } catch (UnreadableStateException e) {
            add(key.saga(), String.valueOf(e.getMessage()));
        }
    }

    /** Reads the whole table, because no index has these instances. */
    void checkNotStarted(Connection transaction) throws SQLException {
        String select =
                "select saga, data, progress from /*warren.*/warren_sagas where status = 'NOT_STARTED' and saga = any(?)";
        Sql.selectBytes(
                transaction,
                select,
                16,
                row -> {
                    var program = programs.steps(row.text("saga"));
                    try {
                        if (program != null) {
                            var unused = program.read(SagaRows.columns(row));
                            program.keptEvents.requireNoLoss(row.text("progress"));
                        }
                    } catch (UnreadableStateException e) {
                        add(row.text("saga"), "has not started and " + e.getMessage());
                    }
                    return true;
                },
                new Sql.Values("text", programs.names().toArray()));
    }

    private void add(String saga, String problem) {
        counts.merge(Map.entry(saga, problem), 1L, Long::sum);
    }

    List<String> found() {
        return ReleaseCheck.describe(counts, "instance");
    }
}
