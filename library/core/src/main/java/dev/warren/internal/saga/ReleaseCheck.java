package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that this release can continue every active instance in the database.
 *
 * @param abandoned the names of sagas whose instances the release leaves behind on purpose
 */
public record ReleaseCheck(Programs programs, Set<String> abandoned) {

    private static final int ROWS_AT_ONCE = 500;
    private static final int MOST_PROBLEMS = 20;

    private static final String ACTIVE =
            "select %s, %s from /*warren.*/warren_sagas where step is not null and saga <> all(?)"
                    .formatted(SagaRows.RELEASED, SagaRows.SMALL_JSON);

    /** From each end of a step's waiting instances. A change of the definition or of the data's class shows in these. */
    private static final int SAMPLED = 250;

    /** Skips through the index from step to step, so that the number of instances does not matter. */
    private static final String SAMPLE = """
            with recursive groups (of_saga, of_status, of_step) as (
                (select saga, status, step from /*warren.*/warren_sagas where step is not null order by saga, status, step limit 1)
                union all
                select next.* from groups, lateral (
                    select saga, status, step from /*warren.*/warren_sagas
                    where step is not null and (saga, status, step) > (of_saga, of_status, of_step)
                    order by saga, status, step limit 1) as next)
            select instance.* from groups, lateral ((%3$s order by since, key limit %4$s) union (%3$s order by since desc, key desc limit %4$s)) as sampled,
                lateral (select %1$s, %2$s from /*warren.*/warren_sagas where key = sampled.key and saga = of_saga offset 0) as instance
            where of_saga <> all(?)""".formatted(
                    SagaRows.RELEASED,
                    SagaRows.SMALL_JSON,
                    "select key from /*warren.*/warren_sagas where saga = of_saga and status = of_status and step = of_step",
                    SAMPLED);

    private static final String WAKE = """
            update /*warren.*/warren_sagas set deadline = least(deadline, ?)
            where step is not null and saga = ? and status = ? and step = ?""";

    private static final String RENAME =
            "update /*warren.*/warren_sagas set step = ? where saga = ? and status = ? and step = ?";

    private record Group(String saga, String status, String step) {}

    /** @param isComplete whether every active instance was read */
    public record Result(List<String> problems, boolean isComplete) {}

    /** Reads each instance, and returns the problems with their numbers of instances. It changes nothing, and needs no tables. */
    public List<String> problems(Connection transaction) throws SQLException {
        return check(transaction, ACTIVE, new HashMap<>(), false).problems();
    }

    /** Like {@link #problems}. If there are none, it updates the instances whose step was renamed or removed. */
    public List<String> beforeStart(Connection transaction, Instant now) throws SQLException {
        return checkAndMove(transaction, ACTIVE, now).problems();
    }

    /** Like {@link #beforeStart}, but reads only the oldest and the newest instances of each step unless these may have a problem. */
    public Result sample(Connection transaction, Instant now) throws SQLException {
        return checkAndMove(transaction, SAMPLE, now);
    }

    private Result checkAndMove(Connection transaction, String select, Instant now) throws SQLException {
        var steps = new HashMap<Group, Set<String>>();
        Result result = check(transaction, select, steps, true);
        if (result.problems().isEmpty()) {
            for (var group : steps.entrySet()) {
                move(transaction, group.getKey(), group.getValue(), now);
            }
        }
        return result;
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
    private Result check(Connection transaction, String select, Map<Group, Set<String>> steps, boolean isStarting)
            throws SQLException {
        if (!exists(transaction, "warren_sagas")) {
            return new Result(List.of(), true);
        }
        var definitions = new KnownDefinitions(programs.definitions());
        var formerSteps = new HashMap<String, List<String>>();
        var formerLinks = new HashMap<String, List<StepLinks.Link>>();
        if (exists(transaction, "warren_saga_definitions")) {
            formerLinks.putAll(StepLinks.readAll(transaction));
            formerSteps.putAll(KnownDefinitions.allSteps(transaction));
            definitions.read(transaction);
        }
        var links = new LinkCheck(formerLinks);
        var counts = new HashMap<Map.Entry<String, String>, Long>();
        var read = new HashMap<Group, Integer>();
        try (var statement = transaction.prepareStatement(select)) {
            statement.setArray(1, transaction.createArrayOf("text", abandoned.toArray()));
            statement.setFetchSize(ROWS_AT_ONCE);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    var row = new Row(rows);
                    String saga = row.text("saga");
                    read.merge(new Group(saga, row.text("status"), row.text("step")), 1, Integer::sum);
                    SagaRows.whole(
                                    transaction,
                                    SagaRows.RELEASED,
                                    row,
                                    it -> problem(it, definitions, formerSteps, steps, links, isStarting))
                            .flatMap(it -> it)
                            .ifPresent(it -> counts.merge(Map.entry(saga, it), 1L, Long::sum));
                }
            }
        }
        var problems = new ArrayList<>(describe(counts, "active instance"));
        if (!isStarting) {
            problems.addAll(LinkCheck.problemsBeforeStart(transaction, programs));
        }
        boolean isComplete = select.equals(ACTIVE) || read.values().stream().allMatch(it -> it < 2 * SAMPLED);
        // A refusal states how many instances are affected, and only this check protects those that need a link.
        return isComplete || (problems.isEmpty() && !links.lacksAny())
                ? new Result(List.copyOf(problems), isComplete)
                : check(transaction, ACTIVE, steps, isStarting);
    }

    /** @param counts the numbers of instances, by saga and problem */
    static List<String> describe(Map<Map.Entry<String, String>, Long> counts, String noun) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry.comparingByValue())))
                .limit(MOST_PROBLEMS)
                .map(it -> "Saga %s has %s %s%s which %s"
                        .formatted(
                                it.getKey().getKey(),
                                it.getValue(),
                                noun,
                                it.getValue() == 1 ? "," : "s, each of",
                                it.getKey().getValue()))
                .toList();
    }

    private Optional<String> problem(
            Row row,
            KnownDefinitions definitions,
            Map<String, List<String>> formerSteps,
            Map<Group, Set<String>> steps,
            LinkCheck links,
            boolean isStarting)
            throws SQLException {
        String saga = row.text("saga");
        if (!programs.names().contains(saga)) {
            return Optional.of("would never end, because the service no longer has this saga."
                    + " Add it again, or call removedSaga(\"%s\") on the builder".formatted(saga));
        }
        var program = programs.get(saga);
        try {
            JsonNode progress = DataFormat.parse(row.text("progress"));
            InstanceStamp stamp = InstanceStamp.read(progress);
            var writer = definitions.other(stamp.definition());
            if (writer != null && writer.isNewer()) {
                if (isStarting && writer.isRunning()) {
                    return Optional.empty();
                }
                if (!writer.unknownSteps().isEmpty()) {
                    return Optional.of(writer.skippedSteps());
                }
            }
            String data = row.text("data");
            Object state = program.read(data, progress);
            var stepsProgram = programs.steps(saga);
            if (stepsProgram != null && state instanceof SagaState<?> it) {
                stepsProgram.format.changes.requireSameLoops(
                        it, formerSteps.getOrDefault(stamp.definition(), List.of()));
            }
            steps.computeIfAbsent(new Group(saga, row.text("status"), row.text("step")), group -> new HashSet<>())
                    .add(Objects.requireNonNullElse(program.step(state), ""));
            program.requireNoLoss(data, progress);
            if (stepsProgram != null && state instanceof SagaState<?> it) {
                stepsProgram.keptEvents.requireNoLoss(progress);
                return links.problem(stepsProgram, row.text("key"), stamp, it);
            }
            return Optional.empty();
        } catch (UnreadableStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
