package dev.warren.simulation;

import dev.warren.internal.saga.StepNames;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds faults in what a saga's commands, calls and compensations contain. Not thread-safe. */
final class RequestChecks<T> {

    /** The default of {@code messaging.retention.inbox}. */
    private static final Duration INBOX_RETENTION = Duration.ofDays(30);

    private final SagaModel<T> model;
    private final InstanceSteps<T> instance;
    private final DataChecks json;
    final Warnings<T> warnings;
    private final Set<String> accepted;
    private final Set<List<?>> checked = new HashSet<>();

    /** @param accepted the steps whose requests are not checked */
    RequestChecks(SagaModel<T> model, InstanceSteps<T> instance, DataChecks json, Set<String> accepted) {
        this.model = model;
        this.instance = instance;
        this.json = json;
        this.accepted = accepted;
        warnings = new Warnings<>(model, accepted);
    }

    /** Checks what a decision has sent. */
    void check(SagaState<T> before, StepsWorld<T> world) {
        SagaState<T> after = world.saga();
        List<Step<T>> steps = world.steps();
        T data = after.data();
        for (Step<T> step : steps) {
            StepState now = after.step(step.name());
            StepState earlier = before.step(step.name());
            boolean isCompensated = now.round() > earlier.round() && step.compensation() != null;
            boolean isSent = now.attempts() > 0 && earlier.attempts() == 0 && step.action() != null;
            if (data == null || !(isCompensated || isSent) || accepted.contains(StepNames.base(step.name()))) {
                continue;
            }
            var unanswered = steps.stream()
                    .filter(it -> it.success() != null && !after.step(it.name()).succeeded())
                    .toList();
            if (!checked.add(List.of(
                    step.name(),
                    isSent,
                    isCompensated,
                    world.json(),
                    now.snapshots(),
                    unanswered.stream().map(Step::name).toList()))) {
                continue;
            }
            if (isCompensated) {
                T undone = model.type()
                        .cast(Objects.requireNonNullElse(now.snapshots().compensation(), data));
                unanswered.forEach(other -> requireNoMissingValue(step, other, undone));
                warnings.checkCompensation(step, undone, after, steps);
            }
            if (isSent) {
                requireNotRepeated(step, steps.subList(0, steps.indexOf(step)), after, data);
                unanswered.forEach(other -> requireNoParallelValue(step, other, data));
            }
        }
    }

    private void requireNoMissingValue(Step<T> step, Step<T> unanswered, T data) {
        var action = Objects.requireNonNull(step.compensation()).action();
        String without = request(action, data);
        // A function that is not pure gives another request for the same data too.
        boolean isExact = step.equals(unanswered) && Objects.equals(without, request(action, data));
        for (String with : requestsAfter(unanswered, action, data)) {
            // Another step's reply may just as well change a value that was already there.
            if (without != null && (isExact ? !with.equals(without) : nulls(with) < nulls(without))) {
                throw finding(
                        step,
                        "The compensation of step %s passes on a value from the reply of step %s, which may never come: it sends %s instead of %s. Identify what to undo by the saga's key"
                                .formatted(step.name(), unanswered.name(), without, with));
            }
        }
    }

    private static int nulls(String json) {
        return json.split(":null", -1).length;
    }

    private void requireNotRepeated(Step<T> step, List<Step<T>> earlierSteps, SagaState<T> state, T data) {
        var action = Objects.requireNonNull(step.action());
        for (Step<T> earlier : earlierSteps) {
            if (step.compensation() != null
                    && earlier.compensation() != null
                    && state.step(earlier.name()).attempts() > 0
                    && !state.step(earlier.name()).isGivenUp()
                    && earlier.action() != null
                    && earlier.action().label().equals(action.label())
                    && json.json(create(action, data)).equals(json.json(create(earlier.action(), data)))) {
                throw finding(
                        step,
                        "Step %s repeats the %s of step %s, so it takes effect twice and one compensation undoes both. Make the requests differ"
                                .formatted(step.name(), action.label(), earlier.name()));
            }
        }
        Duration span = untilLastAttempt(defined(step));
        if (!step.isCall() && span.compareTo(INBOX_RETENTION) > 0) {
            throw finding(
                    step,
                    "Step %s repeats its %s after %s days, when a participant's inbox has forgotten it. Retry sooner"
                            .formatted(step.name(), action.label(), span.toDays()));
        }
    }

    static Duration untilLastAttempt(Step<?> step) {
        Duration span = Duration.ZERO;
        Retries retries = step.retries().limit(Integer.MAX_VALUE);
        for (int attempt = 1; retries.delayAfter(attempt).isPresent(); attempt++) {
            span = span.plus(Objects.requireNonNull(step.timeout()))
                    .plus(retries.delayAfter(attempt).orElseThrow());
        }
        return span;
    }

    private void requireNoParallelValue(Step<T> step, Step<T> unanswered, T data) {
        if (StepNames.base(step.name()).equals(StepNames.base(unanswered.name()))
                || model.stages().stream()
                        .noneMatch(it -> it.contains(defined(step)) && it.contains(defined(unanswered)))) {
            return;
        }
        var action = Objects.requireNonNull(step.action());
        String without = request(action, data);
        for (String with : requestsAfter(unanswered, action, data)) {
            if (without != null && nulls(with) < nulls(without)) {
                throw finding(
                        step,
                        "Step %s sends its %s as %s instead of %s, because step %s runs in parallel and has not answered. Put one after the other"
                                .formatted(step.name(), action.label(), without, with, unanswered.name()));
            }
        }
    }

    /** Returns the record with a request that a step has sent, which must equal the earlier attempts of it. */
    RunRecord sent(RunRecord record, Step<T> step, RunRecord.Request request) {
        var first = record.requests().get(step.name());
        if (first == null || first.number() != request.number()) {
            return record.afterRequest(step.name(), request);
        }
        if (!Collections.disjoint(first.candidates(), request.candidates())
                || accepted.contains(StepNames.base(step.name()))) {
            return record;
        }
        List<String> earlier = first.candidates().stream().map(json::json).toList();
        List<String> again = request.candidates().stream().map(json::json).toList();
        if (Collections.disjoint(earlier, again)) {
            throw finding(
                    step,
                    "Step %s repeats the request %s as %s, under the same id. Create it from the saga's data alone"
                            .formatted(step.name(), earlier.getFirst(), again.getFirst()));
        }
        return record;
    }

    /** The search runs a copy with fewer retries. */
    private Step<T> defined(Step<T> step) {
        return model.steps().stream()
                .filter(it -> it.name().equals(StepNames.base(step.name())))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the requests that an action would create after each success of a step. */
    private List<String> requestsAfter(Step<T> step, Step.Action<T> action, T data) {
        var requests = new ArrayList<String>();
        String before = json.json(data);
        for (SagaInput success : instance.answers(step).successes()) {
            Object reply = StepAnswers.payload(success);
            try {
                Optional.ofNullable(request(
                                action,
                                Objects.requireNonNull(step.success()).update().apply(data, reply)))
                        .ifPresent(requests::add);
            } catch (RuntimeException impossibleOrder) {
                // The search reports it if the reply can really arrive in this state.
            }
            json.requireUnchanged(data, before);
        }
        return requests;
    }

    /** Returns null if the request is the whole data, because it is then unknown which parts its receiver uses. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable String request(Step.Action<T> action, T data) {
        Object request = create(action, data);
        return request == data || request == null ? null : json.json(request);
    }

    /** Returns null if the function throws, which the search reports where that can happen. */
    static <T> @Nullable Object create(Step.Action<T> action, T data) {
        try {
            return action.request().apply(data);
        } catch (RuntimeException reportedByTheSearch) {
            return null;
        }
    }

    static Finding finding(Step<?> step, String fault) {
        return new Finding(
                "%s; or, if this is intended, call accept(\"%s\")".formatted(fault, StepNames.base(step.name())));
    }
}
