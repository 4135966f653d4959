package dev.warren.simulation;

import dev.warren.internal.saga.StepNames;
import dev.warren.saga.Each;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds updates after which a saga's data and its steps would disagree. Not thread-safe. */
final class UpdateChecks<T> {

    private final SagaModel<T> model;
    private final DataChecks json;
    private final Set<String> accepted;
    private final Set<Class<?>> effective = new HashSet<>();

    UpdateChecks(SagaModel<T> model, DataChecks json, Set<String> accepted) {
        this.model = model;
        this.json = json;
        this.accepted = accepted;
    }

    /** Returns the updates that have not changed the data in any state so far. */
    List<Class<?>> withoutEffect() {
        return model.updates().keySet().stream()
                .filter(it -> !effective.contains(it))
                .toList();
    }

    /** @param reason why the saga has not applied an update; it names the step or loop that disagrees */
    void rejected(String reason) {
        if (accepted.stream()
                .noneMatch(step -> Pattern.compile("(step|loop) " + Pattern.quote(step) + "([ ,\\[]|\\. )")
                        .matcher(reason)
                        .find())) {
            throw new Finding("An update can come too late, and then needs an operator: " + reason);
        }
    }

    /** Compares the requests that the saga itself cannot: those without {@code equals}, and the whole data. */
    void check(Object event, StepsWorld<T> before, StepsWorld<T> after) {
        T earlier = before.saga().data();
        T later = after.saga().data();
        if (earlier == null || later == null || before.json().equals(after.json())) {
            noteEffect(event, after);
            return;
        }
        effective.add(event.getClass());
        // By naming a later step, a definition states that the update is meant to follow the earlier ones.
        Set<String> limit = model.updateSteps().get(event.getClass());
        boolean isCompared = limit == null;
        for (Step<T> step : before.steps()) {
            String name = StepNames.base(step.name());
            isCompared |= limit != null && limit.contains(name);
            if (isCompared && isBinding(step, before.saga().step(step.name())) && !accepted.contains(name)) {
                requireSameRequest(step, event, earlier, later);
            }
        }
    }

    /** An update that is kept for its step changes the data only later. */
    private void noteEffect(Object event, StepsWorld<T> world) {
        T data = world.saga().data();
        var update = model.updates().get(event.getClass());
        if (data != null
                && update != null
                && !effective.contains(event.getClass())
                && new UpdateSamples<>(data, "", update, json).changesData(event)) {
            effective.add(event.getClass());
        }
    }

    /** The next iteration takes up an update, and a notification leaves nothing with which the data could disagree. */
    private static boolean isBinding(Step<?> step, StepState state) {
        return step.flow().loop() == null
                && (step.waits() || step.compensation() != null)
                && state.attempts() > 0
                && state.status() != StepState.Status.PARKED
                && !state.isGivenUp();
    }

    @SuppressWarnings("ReferenceEquality")
    private void requireSameRequest(Step<T> step, Object event, T earlier, T later) {
        var action = step.action();
        Object sent = action == null ? null : RequestChecks.create(action, earlier);
        if (action == null || sent == null) {
            return;
        }
        String request = json.json(sent);
        String updated = json.json(RequestChecks.create(action, later));
        // A function that is not pure gives another request for the same data too.
        if (!request.equals(updated) && request.equals(json.json(RequestChecks.create(action, earlier)))) {
            throw RequestChecks.finding(
                    step,
                    "%s changes the data after step %s has requested %s, which would now be %s. Name the steps in which it applies in updatesOn(…)%s"
                            .formatted(
                                    event.getClass().getSimpleName(),
                                    step.name(),
                                    request,
                                    updated,
                                    sent == earlier || sent instanceof Each
                                            ? ", or request only the values that the step needs"
                                            : ""));
        }
    }
}
