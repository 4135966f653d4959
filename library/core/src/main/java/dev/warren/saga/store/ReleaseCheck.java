package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.internal.saga.KnownDefinitions;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Checks that this release can continue every active instance in the database. It reads each of them once.
 *
 * @param abandoned the names of sagas whose instances the release leaves behind on purpose
 */
@API(status = INTERNAL)
public record ReleaseCheck(Programs programs, Set<String> abandoned) {

    private static final int ROWS_AT_ONCE = 500;
    private static final int MOST_PROBLEMS = 20;

    private static final String ACTIVE =
            "select %s, %s from /*warren.*/warren_sagas where step is not null and saga <> all(?)"
                    .formatted(SagaRows.RELEASED, SagaRows.SMALL_JSON);

    private static final String WAKE = """
            update /*warren.*/warren_sagas set deadline = least(deadline, ?)
            where step is not null and saga = ? and status = ? and step = ?""";

    private static final String RENAME =
            "update /*warren.*/warren_sagas set step = ? where saga = ? and status = ? and step = ?";

    private record Group(String saga, String status, String step) {}

    /** Returns the problems, each with its number of instances. It changes nothing, and needs no tables. */
    public List<String> problems(Connection transaction) throws SQLException {
        return problems(transaction, new HashMap<>(), false);
    }

    /** Like {@link #problems}. If there are none, it updates the instances whose step was renamed or removed. */
    public List<String> beforeStart(Connection transaction, Instant now) throws SQLException {
        var steps = new HashMap<Group, Set<String>>();
        var problems = problems(transaction, steps, true);
        if (problems.isEmpty()) {
            for (var group : steps.entrySet()) {
                move(transaction, group.getKey(), group.getValue(), now);
            }
        }
        return problems;
    }

    /** Waking an instance discards the time that outages have added to its deadline, so a renamed step is not woken. */
    private static void move(Connection transaction, Group group, Set<String> steps, Instant now) throws SQLException {
        String step = steps.iterator().next();
        if (steps.size() > 1 || step.isEmpty()) {
            Sql.update(transaction, WAKE, now, group.saga(), group.status(), group.step());
        } else if (!step.equals(group.step())) {
            Sql.update(transaction, RENAME, step, group.saga(), group.status(), group.step());
        }
    }

    private static boolean exists(Connection connection, String table) throws SQLException {
        String exists = "select to_regclass(/*warren.*/'%s') is not null as exists".formatted(table);
        return Sql.select(connection, exists, row -> row.flag("exists")).getFirst();
    }

    /**
     * @param steps collects the steps that this release derives from the states in each group; empty text for none
     * @param isStarting whether instances are left out that a running newer release continues
     */
    private List<String> problems(Connection transaction, Map<Group, Set<String>> steps, boolean isStarting)
            throws SQLException {
        if (!exists(transaction, "warren_sagas")) {
            return List.of();
        }
        var definitions = new KnownDefinitions(programs.definitions());
        if (exists(transaction, "warren_saga_definitions")) {
            definitions.read(transaction);
        }
        var counts = new TreeMap<Map.Entry<String, String>, Long>(
                Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()));
        try (var statement = transaction.prepareStatement(ACTIVE)) {
            statement.setArray(1, transaction.createArrayOf("text", abandoned.toArray()));
            statement.setFetchSize(ROWS_AT_ONCE);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    var row = new Row(rows);
                    String saga = row.text("saga");
                    SagaRows.whole(
                                    transaction,
                                    SagaRows.RELEASED,
                                    row,
                                    it -> problem(it, definitions, steps, isStarting))
                            .flatMap(it -> it)
                            .ifPresent(it -> counts.merge(Map.entry(saga, it), 1L, Long::sum));
                }
            }
        }
        return counts.entrySet().stream()
                .limit(MOST_PROBLEMS)
                .map(it -> "Saga %s has %s which %s"
                        .formatted(
                                it.getKey().getKey(),
                                it.getValue() == 1
                                        ? "1 active instance,"
                                        : it.getValue() + " active instances, each of",
                                it.getKey().getValue()))
                .toList();
    }

    private Optional<String> problem(
            Row row, KnownDefinitions definitions, Map<Group, Set<String>> steps, boolean isStarting)
            throws SQLException {
        String saga = row.text("saga");
        if (!programs.names().contains(saga)) {
            return Optional.of("would never end, because the service no longer has this saga."
                    + " Add it again, or call removedSaga(\"%s\") on the builder".formatted(saga));
        }
        var program = programs.get(saga);
        var columns = SagaRows.columns(row);
        var writer = definitions.other(SagaRows.stamp(columns.progress()).definition());
        if (writer != null && writer.isNewer()) {
            if (isStarting && writer.isRunning()) {
                return Optional.empty();
            }
            if (!writer.unknownSteps().isEmpty()) {
                return Optional.of(writer.skippedSteps());
            }
        }
        try {
            steps.computeIfAbsent(new Group(saga, row.text("status"), row.text("step")), group -> new HashSet<>())
                    .add(Objects.requireNonNullElse(program.step(program.read(columns)), ""));
            program.requireNoLoss(columns);
            return Optional.empty();
        } catch (UnreadableStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
