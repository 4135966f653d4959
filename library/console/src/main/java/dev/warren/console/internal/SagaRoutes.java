package dev.warren.console.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.connections.Failures;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaForecast;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routes that show sagas. */
final class SagaRoutes {

    static final List<Route> ALL = List.of(
            new Route("GET sagas", SagaRoutes::sagas),
            new Route(
                    "GET sagas/waiting",
                    SagaRoutes::waiting,
                    "saga",
                    "status",
                    "step",
                    "compensating",
                    "cursor",
                    "limit"),
            new Route(
                    "GET sagas/forecast",
                    call -> call.warren().sagas().forecast(group(call)),
                    "saga",
                    "status",
                    "step"),
            new Route("GET sagas/instance", SagaRoutes::instance, "saga", "key"));

    /** @param stages empty for a hand-written decider; the steps of one stage run in parallel */
    private record SagaView(String name, List<List<StepView>> stages, List<Group> waiting) {}

    /** @param compensating for parked instances, whether they are parked in the step's compensation; otherwise null */
    private record Group(
            @JsonUnwrapped WaitingSagas instances, @Nullable Boolean compensating) {}

    private record StepView(
            String name, @Nullable String action, @Nullable String compensation) {}

    private record InstanceView(
            String saga,
            String key,
            SagaStatus status,
            Instant since,
            @Nullable Instant deadline,
            @Nullable String data,
            @Nullable String reason,
            @JsonUnwrapped SagaActions actions,
            List<SagaInstance.HistoryEntry> history,
            List<SagaInstance.AuditEntry> auditLog,
            SagaForecast forecast) {}

    /** The reason and the actions are null unless the instance is parked. */
    private record Waiting(
            @JsonUnwrapped WaitingSagas.Member member,
            @Nullable String reason,
            @Nullable SagaActions actions) {}

    private SagaRoutes() {}

    private static List<SagaView> sagas(Call call) throws SQLException {
        var waiting = new ArrayList<Group>();
        for (WaitingSagas group : call.warren().sagas().waiting()) {
            if (group.status() == SagaStatus.PARKED) {
                call.operations().parkedSagas().split(group).forEach((undo, it) -> waiting.add(new Group(it, undo)));
            } else {
                waiting.add(new Group(group, null));
            }
        }
        return call.warren().sagas().names().stream()
                .map(name -> new SagaView(
                        name,
                        call.operations()
                                .sagaModel(name)
                                .map(SagaRoutes::stages)
                                .orElse(List.of()),
                        waiting.stream()
                                .filter(it -> it.instances().saga().equals(name))
                                .toList()))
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
                compensation == null ? null : compensation.action().describe());
    }

    private static String place(Step<?> step) {
        String loop = step.flow().loop() == null ? "" : "in " + step.flow().loop() + ": ";
        return loop + (step.flow().is(StepFlow.Trait.IS_ALTERNATIVE) ? "or else " : "");
    }

    private static Page<Waiting> waiting(Call call) throws SQLException {
        int limit = call.parameters().limit();
        var after = call.parameters().parsed("cursor", "the nextCursor of a page", cursor -> {
            String[] parts = cursor.split(" ", 2);
            return new WaitingSagas.Member(parts[1], Instant.parse(parts[0]), null);
        });
        WaitingSagas group = group(call);
        var rows = new ArrayList<Waiting>();
        for (var it : members(call, group, after.orElse(null), limit + 1)) {
            SagaInstance parked = group.status() == SagaStatus.PARKED
                    ? call.warren().sagas().find(group.saga(), it.key()).orElse(null)
                    : null;
            rows.add(
                    parked == null
                            ? new Waiting(it, null, null)
                            : new Waiting(it, ParkedReasons.reason(parked), SagaActions.of(call.operations(), parked)));
        }
        return Page.of(
                rows, limit, last -> last.member().since() + " " + last.member().key());
    }

    static List<WaitingSagas.Member> members(
            Call call, WaitingSagas group, WaitingSagas.@Nullable Member after, int limit) throws SQLException {
        return group.status() == SagaStatus.PARKED
                        && call.parameters().optional("compensating").isPresent()
                ? call.operations().parkedSagas().list(group, call.parameters().flag("compensating"), after, limit)
                : call.warren().sagas().list(group, after, limit);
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
                SagaActions.of(call.operations(), it),
                it.history(),
                it.auditLog(),
                it.forecast());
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
            throw Problem.invalid(Failures.describe(e));
        }
    }
}
