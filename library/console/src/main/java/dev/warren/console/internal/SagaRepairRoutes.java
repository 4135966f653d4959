package dev.warren.console.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.Sagas;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.deadletters.CauseGroup;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepState;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/** The routes that repair one saga instance, or all that are parked in one step. */
final class SagaRepairRoutes {

    private static final int PAGE = 1_000;

    private enum Repair {
        RETRY,
        CANCEL,
        SKIP,
        MARK_COMPENSATED
    }

    static final List<Route> ALL = List.of(
            new Route("POST sagas/retry", call -> one(call, Repair.RETRY), "saga", "key", "step"),
            new Route("POST sagas/cancel", call -> one(call, Repair.CANCEL), "saga", "key", "reason"),
            new Route("POST sagas/skip", call -> one(call, Repair.SKIP), "saga", "key", "step", "reason"),
            new Route(
                    "POST sagas/mark-compensated",
                    call -> one(call, Repair.MARK_COMPENSATED),
                    "saga",
                    "key",
                    "step",
                    "reason"),
            new Route("GET sagas/parked/selection", SagaRepairRoutes::selection, "saga", "step", "compensating"),
            forGroup("retry", Repair.RETRY),
            forGroup("cancel", Repair.CANCEL),
            forGroup("skip", Repair.SKIP),
            forGroup("mark-compensated", Repair.MARK_COMPENSATED));

    /** @param refused the number of instances to which the action did not apply, by reason */
    private record Repaired(int matching, int repaired, Map<String, Integer> refused) {}

    /** @param causes the number of instances that are parked for each */
    private record Parked(@JsonUnwrapped Selection selection, Map<String, Integer> causes) {}

    private SagaRepairRoutes() {}

    private static Route forGroup(String action, Repair repair) {
        var parameters = new ArrayList<>(List.of("saga", "step", "compensating", Selection.PARAMETER));
        if (repair != Repair.RETRY) {
            parameters.add("reason");
        }
        return new Route("POST sagas/parked/" + action, call -> all(call, repair), parameters);
    }

    private static Parked selection(Call call) throws SQLException {
        List<String> keys = parked(call);
        return new Parked(
                Selection.of(keys), new ParkedReasons(call.warren().sagas(), SagaRoutes.saga(call)).count(keys));
    }

    private static Object one(Call call, Repair repair) throws SQLException {
        try {
            String step = repair == Repair.CANCEL ? "" : call.parameters().text("step");
            perform(call, repair, SagaRoutes.key(call), step);
            return Call.DONE;
        } catch (NoSuchElementException e) {
            throw Problem.notFound(Failures.describe(e));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new Problem(409, "NOT_APPLICABLE", Failures.describe(e));
        }
    }

    private static void perform(Call call, Repair repair, String key, String step) throws SQLException {
        Sagas sagas = call.warren().sagas();
        String saga = SagaRoutes.saga(call);
        switch (repair) {
            case RETRY -> sagas.retry(saga, key, step, call.actor());
            case CANCEL -> sagas.cancel(saga, key, call.parameters().text("reason"), call.actor());
            case SKIP -> sagas.skip(saga, key, step, call.parameters().text("reason"), call.actor());
            case MARK_COMPENSATED ->
                sagas.markCompensated(saga, key, step, call.parameters().text("reason"), call.actor());
        }
    }

    private static List<String> parked(Call call) throws SQLException {
        var group = new WaitingSagas(
                SagaRoutes.saga(call), SagaStatus.PARKED, call.parameters().text("step"), 0, Instant.EPOCH, null);
        var members = new ArrayList<WaitingSagas.Member>();
        List<WaitingSagas.Member> page;
        do {
            page = SagaRoutes.members(call, group, members.isEmpty() ? null : members.getLast(), PAGE);
            members.addAll(page);
        } while (page.size() == PAGE);
        return members.stream().map(WaitingSagas.Member::key).toList();
    }

    private static Repaired all(Call call, Repair repair) throws SQLException {
        List<String> keys = Selection.confirmed(call.parameters(), parked(call));
        var refused = new TreeMap<String, Integer>();
        int repaired = 0;
        for (String key : keys) {
            try {
                List<String> steps = parkedSteps(call, key);
                for (String step : repair == Repair.CANCEL ? List.of("") : steps) {
                    perform(call, repair, key, step);
                }
                repaired++;
            } catch (NoSuchElementException | IllegalArgumentException | IllegalStateException e) {
                refused.merge(CauseGroup.label(Failures.describe(e)), 1, Integer::sum);
            }
        }
        return new Repaired(keys.size(), repaired, refused);
    }

    /** From the pivot on, a step that gets no answer parks its instance, but keeps running. */
    static boolean needsRepair(StepState step) {
        return step.status() == StepState.Status.PARKED
                || (step.status() == StepState.Status.RUNNING && step.problem() != null);
    }

    /** A group's step stands for all items of a list, and for parallel steps. */
    private static List<String> parkedSteps(Call call, String key) throws SQLException {
        String group = call.parameters().text("step");
        var steps =
                call.warren().sagas().find(SagaRoutes.saga(call), key).filter(it -> group.equals(it.step())).stream()
                        .flatMap(it -> it.steps().entrySet().stream())
                        .filter(it -> needsRepair(it.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        if (steps.isEmpty()) {
            throw new IllegalStateException("The instance is no longer parked in this step");
        }
        return steps;
    }
}
