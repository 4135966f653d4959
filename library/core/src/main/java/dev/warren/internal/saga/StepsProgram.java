package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.Decider;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A saga that is defined by steps. */
public final class StepsProgram<T> implements Program<SagaState<T>, SagaInput, SagaCall> {

    final boolean hasCalls;
    final EffectCalls calls;
    final StateFormat<T> format;
    final KeptEvents keptEvents;
    final StepLinks<T> links;
    final OtherKeys otherKeys;
    final Map<String, ReplyMatching> matchingByFingerprint = new HashMap<>();
    final String fingerprintWithoutMatching;
    private final SagaModel<T> model;
    private final SagaDecider<T> decider;
    private final DataFormat<T> data;
    private final Map<String, String> repliesOfActions = new HashMap<>();
    private final Map<String, String> repliesOfCompensations = new HashMap<>();

    /** @param subjects returns the subject of an event */
    public StepsProgram(
            SagaModel<T> model,
            JsonCodec codec,
            Function<Object, ? extends @Nullable Object> subjects,
            OtherKeys otherKeys,
            Map<String, EffectHandler> effects,
            SagaEventTypes events) {
        this.model = model;
        this.otherKeys = otherKeys;
        hasCalls = !model.effects().isEmpty();
        decider = new SagaDecider<>(model, subjects);
        calls = new EffectCalls(model.name(), decider, Map.copyOf(effects));
        data = new DataFormat<>(codec, model.type(), model.dataMigrations());
        keptEvents = new KeptEvents(model, data, events);
        links = new StepLinks<>(model, events);
        for (Step<T> step : model.steps()) {
            repliesOfActions.put(
                    step.name(), SagaReplies.ofAction(model, step, events).header());
            repliesOfCompensations.put(
                    step.name(), SagaReplies.ofCompensation(model, step, events).header());
        }
        for (ReplyMatching matching : ReplyMatching.values()) {
            matchingByFingerprint.put(Fingerprint.of(model, matching).fingerprint(), matching);
        }
        fingerprintWithoutMatching = Fingerprint.of(model, null).fingerprint();
        format = new StateFormat<>(model, decider.occurrences, data, keptEvents);
    }

    public SagaModel<T> model() {
        return model;
    }

    SagaDecider<T> steps() {
        return decider;
    }

    DataFormat<T> data() {
        return data;
    }

    /** Returns whether a step after the pivot has been retried, and will be until it is answered. */
    boolean retriesWithoutLimit(SagaState<?> state) {
        return decider.isCommitted(state)
                && state.steps().values().stream()
                        .anyMatch(it -> it.status() == StepState.Status.RUNNING && it.sent() && it.problem() != null);
    }

    Set<String> queuedFor(SagaState<?> state) {
        var queued = new HashSet<String>();
        state.steps().forEach((name, step) -> {
            if (step.isQueued() && action(name, step.round() > 0) instanceof Step.Call<T> call) {
                queued.add(call.effect());
            }
        });
        return queued;
    }

    /** Returns the step whose call is retried next, and when. */
    Optional<Map.Entry<String, Instant>> nextRetry(SagaState<?> state) {
        var retries = new ArrayList<Map.Entry<String, Instant>>();
        state.steps().forEach((name, step) -> {
            if (!step.sent()
                    && step.due() != null
                    && step.status().isWaiting()
                    && action(name, step.round() > 0) instanceof Step.Call) {
                retries.add(Map.entry(name, step.due()));
            }
        });
        return retries.stream().min(Map.Entry.comparingByValue());
    }

    /** Returns false for an update, and for an event that a step only waits for. */
    boolean answersCommand(Object event) {
        Step<T> step = decider.stepOf(event);
        return step != null && (step.action() != null || event.getClass().equals(step.confirmedBy()));
    }

    Optional<String> keyOfReply(Object event) {
        try {
            return decider.stepOf(event) == null
                    ? Optional.empty()
                    : Optional.of(decider.toInput(event, 0).key());
        } catch (RuntimeException reportedByThisSagasOwnDelivery) {
            return Optional.empty();
        }
    }

    /** Returns the {@link SagaReplies} of a step's command. */
    String repliesHeader(String step, boolean ofCompensation) {
        return Objects.requireNonNull(
                (ofCompensation ? repliesOfCompensations : repliesOfActions).get(StepNames.base(step)));
    }

    String eventName(Class<?> type) {
        return links.types().name(type);
    }

    Step.@Nullable Action<T> action(String step, boolean ofCompensation) {
        var compensation = decider.stepNamed(step).compensation();
        return !ofCompensation ? decider.stepNamed(step).action() : compensation == null ? null : compensation.action();
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public Decider<String, SagaState<T>, SagaInput, SagaCall> decider() {
        return decider;
    }

    @Override
    public SagaStatus status(SagaState<T> state) {
        return state.status();
    }

    @Override
    public @Nullable String step(SagaState<T> state) {
        return state.status().isActive()
                ? state.waitingIn().stream().map(StepNames::base).distinct().collect(Collectors.joining("+"))
                : null;
    }

    @Override
    public @Nullable Instant deadline(SagaState<T> state) {
        boolean waits = false;
        for (StepState step : state.steps().values()) {
            waits |= step.status().isWaiting();
        }
        boolean lostItsStep = state.status().isActive() && !waits;
        return lostItsStep ? Instant.EPOCH : Timers.first(state, step -> true);
    }

    @Override
    public SagaInput onDeadline(String key, SagaState<T> state) {
        return state.nextDue()
                .<SagaInput>map(step -> new SagaInput.TimedOut(key, step))
                .orElse(new SagaInput.Resume(key));
    }

    @Override
    public SagaState<T> postpone(SagaState<T> state, Duration by) {
        return Timers.postpone(state, by, step -> true);
    }

    @Override
    public Optional<SagaInput> assumed(String key, SagaState<T> present, SagaState<T> future) {
        if (!queuedFor(future).isEmpty()) {
            return Optional.of(new SagaInput.Resume(key));
        }
        return future.waitingIn().stream()
                .filter(name -> future.step(name).status() == StepState.Status.COMPENSATING
                        && future.step(name).round() > present.step(name).round())
                .findFirst()
                .map(name -> new SagaInput.CompensationSucceeded(
                        key, name, future.step(name).round()));
    }

    @Override
    public @Nullable Object person(SagaState<T> state) {
        return state.data() == null ? null : model.person().apply(state.data());
    }

    @Override
    public Duration retention() {
        return model.retention();
    }

    @Override
    public Columns write(SagaState<T> state, Map<String, String> formerNames) {
        return format.write(state, formerNames, null);
    }

    @Override
    public Map<String, String> formerNames(JsonNode progress) {
        return format.formerNames(progress);
    }

    @Override
    public SagaState<T> read(@Nullable String json, JsonNode progress) {
        return format.read(json, progress);
    }

    @Override
    public void requireNoLoss(@Nullable String json, JsonNode progress) {
        format.requireNoLoss(json, progress);
    }

    private static String describe(SagaInput input) {
        return switch (input) {
            case SagaInput.Start it -> "start";
            case SagaInput.Received it -> it.event().getClass().getSimpleName();
            case SagaInput.StartedBy it -> it.event().getClass().getSimpleName();
            case SagaInput.Answered it ->
                it.step() + ": " + it.event().getClass().getSimpleName();
            case SagaInput.Skip it -> it.step() + ": skipped by an operator";
            case SagaInput.TimedOut it -> it.step() + ": timer expired";
            case SagaInput.CallSucceeded it -> it.step() + ": call succeeded";
            case SagaInput.CallFailed it -> it.step() + (it.refused() ? ": call refused" : ": call failed");
            case SagaInput.CallAbandoned it -> it.step() + ": call failed";
            case SagaInput.CompensationSucceeded it -> it.step() + ": compensation succeeded";
            case SagaInput.CompensationFailed it -> it.step() + ": compensation failed";
            case SagaInput.Cancel it -> "cancel";
            case SagaInput.Retry it -> it.step() + ": retried by an operator";
            case SagaInput.MarkCompensated it -> it.step() + ": marked as compensated by an operator";
            case SagaInput.Resume it -> "its step was removed";
        };
    }

    /** @param input a {@link SagaInput} or a {@link StepsInput} */
    @Override
    public String describeInput(Object input) {
        return !(input instanceof StepsInput special)
                ? describe((SagaInput) input)
                : switch (special) {
                    case StepsInput.Start it -> describe(it.start());
                    case StepsInput.Delivered it -> describeInput(it.input());
                    case StepsInput.Interrupted it -> it.call().step() + ": call interrupted by a shutdown";
                    case StepsInput.Lost it -> it.attempt().split(" ", 4)[3] + ": call lost with its process";
                    case StepsInput.RetryDue it -> "the retry of a call is due";
                    case StepsInput.ChangingCall it -> describeInput(it.outcome());
                    case StepsInput.Postponed it -> it.call().step() + ": call waits for the circuit breaker";
                    case StepsInput.FreePlace it -> it.effect() + ": a place is free";
                    case StepsInput.Rescheduled it ->
                        it.call().step() + (it.timeout() == null ? ": call waits for a place" : ": call started late");
                };
    }

    @Override
    public String describeEffect(SagaCall call) {
        return call.effect();
    }
}
