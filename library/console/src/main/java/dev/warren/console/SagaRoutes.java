package dev.warren.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.console.Call.Route;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Failures;
import dev.warren.saga.SagaForecast;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepNames;
import dev.warren.saga.StepState;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routes that show sagas. */
final class SagaRoutes {

    static final List<Route> ALL = List.of(
            new Route("GET sagas", SagaRoutes::sagas),
            new Route("GET sagas/waiting", SagaRoutes::waiting, "saga", "status", "step", "cursor", "limit"),
            new Route(
                    "GET sagas/forecast",
                    call -> call.warren().sagas().forecast(group(call)),
                    "saga",
                    "status",
                    "step"),
            new Route("GET sagas/instance", SagaRoutes::instance, "saga", "key"));

    /** @param stages empty for a hand-written decider; the steps of one stage run in parallel */
    private record SagaView(String name, List<List<StepView>> stages, List<WaitingSagas> waiting) {}

    private record StepView(
            String name, @Nullable String action, @Nullable String compensation) {}

    /** @param steps without the replies that they hold, which are the application's own objects */
    private record InstanceView(
            String saga,
            String key,
            SagaStatus status,
            Instant since,
            @Nullable Instant deadline,
            @Nullable String data,
            @Nullable String reason,
            List<Progress> steps,
            List<SagaInstance.HistoryEntry> history,
            List<SagaInstance.AuditEntry> auditLog,
            SagaForecast forecast) {}

    private record Progress(
            String name,
            StepState.Status status,
            int attempts,
            boolean maySkip,
            boolean mayMarkCompensated,
            @Nullable String problem) {

        /** @param defined null for the final event */
        static Progress of(String name, StepState state, @Nullable Step<?> defined, boolean isCommitted) {
            return new Progress(
                    name,
                    state.status(),
                    state.attempts(),
                    defined == null ? state.isParkedBeforeCompensation() : defined.maySkip(state, isCommitted),
                    defined != null && defined.mayMarkCompensated(state),
                    state.problem());
        }
    }

    /** @param reason why the instance is parked, or null */
    private record Waiting(
            @JsonUnwrapped WaitingSagas.Member member,
            @Nullable String reason) {}

    private SagaRoutes() {}

    private static List<SagaView> sagas(Call call) throws SQLException {
        List<WaitingSagas> waiting = call.warren().sagas().waiting();
        return call.warren().sagas().names().stream()
                .map(name -> new SagaView(
                        name,
                        call.operations()
                                .sagaModel(name)
                                .map(SagaRoutes::stages)
                                .orElse(List.of()),
                        waiting.stream().filter(it -> it.saga().equals(name)).toList()))
                .toList();
    }

    private static List<List<StepView>> stages(SagaModel<?> model) {
        return model.stages().stream()
                .map(stage -> stage.stream().map(SagaRoutes::step).toList())
                .toList();
    }

    private static StepView step(Step<?> step) {
        var compensation = step.compensation();
        return new StepView(
                step.name(),
                step.action() == null && step.waits() ? null : place(step) + step.describe(),
                compensation == null ? null : describe(compensation.action()));
    }

    private static String place(Step<?> step) {
        String loop = step.flow().loop() == null ? "" : "in " + step.flow().loop() + ": ";
        return loop + (step.flow().is(StepFlow.Trait.IS_ALTERNATIVE) ? "or else " : "");
    }

    private static String describe(Step.Action<?> action) {
        return (action instanceof Step.Call<?> ? "call " : "publish ") + action.label();
    }

    private static Page<Waiting> waiting(Call call) throws SQLException {
        int limit = call.parameters().limit();
        var after = call.parameters().parsed("cursor", "the nextCursor of a page", cursor -> {
            String[] parts = cursor.split(" ", 2);
            return new WaitingSagas.Member(parts[1], Instant.parse(parts[0]), null);
        });
        WaitingSagas group = group(call);
        var reasons = new ParkedReasons(call.warren().sagas(), group.saga());
        var rows = new ArrayList<Waiting>();
        for (var it : call.warren().sagas().list(group, after.orElse(null), limit + 1)) {
            rows.add(new Waiting(
                    it,
                    group.status() == SagaStatus.PARKED ? reasons.of(it.key()).orElse(null) : null));
        }
        return Page.of(
                rows, limit, last -> last.member().since() + " " + last.member().key());
    }

    /** The queries read only the saga, status and step of a group. */
    private static WaitingSagas group(Call call) {
        var status = Parameters.required("status", call.parameters().constant("status", SagaStatus.class));
        return new WaitingSagas(saga(call), status, call.parameters().text("step"), 0, Instant.EPOCH, null);
    }

    private static InstanceView instance(Call call) throws SQLException {
        String saga = saga(call);
        String key = key(call);
        SagaInstance it = call.warren()
                .sagas()
                .find(saga, key)
                .orElseThrow(() -> Problem.notFound("Saga %s has no instance with the key %s".formatted(saga, key)));
        return new InstanceView(
                it.saga(),
                it.key(),
                it.status(),
                it.since(),
                it.deadline(),
                it.data(),
                it.reason(),
                progress(call, it),
                it.history(),
                it.auditLog(),
                it.forecast());
    }

    private static List<Progress> progress(Call call, SagaInstance instance) {
        var defined = new HashMap<String, Step<?>>();
        call.operations()
                .sagaModel(instance.saga())
                .ifPresent(it -> it.steps().forEach(step -> defined.put(step.name(), step)));
        boolean isCommitted = instance.reason() == null
                && instance.steps().entrySet().stream().anyMatch(it -> {
                    Step<?> step = defined.get(it.getKey());
                    return step != null
                            && step.flow().is(StepFlow.Trait.PIVOT)
                            && it.getValue().isBeyondReturn();
                });
        return instance.steps().entrySet().stream()
                .map(it ->
                        Progress.of(it.getKey(), it.getValue(), defined.get(StepNames.base(it.getKey())), isCommitted))
                .toList();
    }

    static String saga(Call call) {
        String saga = call.parameters().text("saga");
        var names = call.warren().sagas().names();
        if (!names.contains(saga)) {
            throw Problem.notFound("There is no saga %s; the sagas are %s".formatted(saga, names));
        }
        return saga;
    }

    static String key(Call call) {
        try {
            return SagaModel.keyText(saga(call), call.parameters().text("key"));
        } catch (NonRetryableException e) {
            throw Problem.invalid(Failures.inWords(e));
        }
    }
}
