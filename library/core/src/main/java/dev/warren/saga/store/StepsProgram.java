package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Failures;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDecider;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A saga that is defined by steps. */
@API(status = INTERNAL)
public final class StepsProgram<T> implements Program<SagaState<T>, SagaInput, SagaCall> {

    private static final Logger log = LoggerFactory.getLogger(StepsProgram.class);
    private static final int LONGEST_REASON = 500;

    private final SagaModel<T> model;
    private final SagaDecider<T> decider;
    private final StateFormat<T> format;
    private final Map<String, EffectHandler> effects;

    /** @param subjects returns the subject of an event */
    public StepsProgram(
            SagaModel<T> model,
            JsonCodec codec,
            Function<Object, ? extends @Nullable Object> subjects,
            Map<String, EffectHandler> effects) {
        this.model = model;
        this.effects = Map.copyOf(effects);
        decider = new SagaDecider<>(model, subjects);
        format = new StateFormat<>(model, new DataFormat<>(codec, model.type(), model.dataMigrations()));
    }

    public SagaModel<T> model() {
        return model;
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
    public Decision<SagaState<T>, SagaCall> decideWithoutEffects(
            @Nullable SagaState<T> state, SagaInput input, Instant now) {
        return decider.decide(state, input, now, true);
    }

    @Override
    public SagaStatus status(SagaState<T> state) {
        return state.status();
    }

    @Override
    public @Nullable String step(SagaState<T> state) {
        return state.status().isActive() ? String.join("+", state.waitingIn()) : null;
    }

    @Override
    public @Nullable Instant deadline(SagaState<T> state) {
        boolean lostItsStep = state.status().isActive() && state.waitingIn().isEmpty();
        return lostItsStep
                ? Instant.EPOCH
                : state.nextDue().map(step -> state.step(step).due()).orElse(null);
    }

    @Override
    public SagaInput onDeadline(String key, SagaState<T> state) {
        return state.nextDue()
                .<SagaInput>map(step -> new SagaInput.TimedOut(key, step))
                .orElse(new SagaInput.Resume(key));
    }

    @Override
    public SagaState<T> postpone(SagaState<T> state, Duration by) {
        return state.postponed(by);
    }

    @Override
    public Optional<SagaInput> assumed(String key, SagaState<T> present, SagaState<T> future) {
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
    public Columns write(@Nullable SagaState<T> before, SagaState<T> state, Map<String, String> formerNames) {
        return format.write(before, state, formerNames);
    }

    @Override
    public Map<String, String> formerNames(Columns columns) {
        return format.formerNames(columns);
    }

    @Override
    public SagaState<T> read(Columns columns) {
        return format.read(columns);
    }

    @Override
    public void requireNoLoss(Columns columns) {
        format.requireNoLoss(columns);
    }

    @Override
    public Optional<SagaInput> perform(String key, SagaCall call, Map<String, String> formerNames, Instant now) {
        // A compensation is always worth making. An action after its timeout would only have to be undone.
        if (!call.isCompensation() && now.isAfter(call.timeout())) {
            return Optional.empty();
        }
        String step = formerNames.getOrDefault(call.step(), call.step());
        String identity = model.name() + "/" + step + "/" + call.round() + "/" + key;
        String idempotencyKey = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                .toString();
        try {
            EffectHandler handler = Objects.requireNonNull(effects.get(call.effect()));
            return Optional.of(call.succeeded(handler.call().perform(call.request(), idempotencyKey)));
        } catch (NonRetryableException e) {
            log.info("Effect {} of saga {} was refused", call.effect(), model.name());
            return Optional.of(call.failed(shorten(String.valueOf(e.getMessage())), true));
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            log.warn("Effect {} of saga {} failed at attempt {}", call.effect(), model.name(), call.attempt(), e);
            boolean isRefusal = Failures.causes(e).stream().anyMatch(retries(call)::excludes);
            return Optional.of(call.failed(shorten(e.toString()), isRefusal));
        }
    }

    private Retries retries(SagaCall call) {
        Step<T> step = model.steps().stream()
                .filter(it -> it.name().equals(call.step()))
                .findFirst()
                .orElseThrow();
        return call.isCompensation()
                ? Objects.requireNonNull(step.compensation()).retries()
                : step.retries();
    }

    private static String shorten(String reason) {
        return reason.length() <= LONGEST_REASON ? reason : reason.substring(0, LONGEST_REASON) + "…";
    }

    @Override
    public String describeInput(SagaInput input) {
        return switch (input) {
            case SagaInput.Start it -> "start";
            case SagaInput.Received it -> it.event().getClass().getSimpleName();
            case SagaInput.TimedOut it -> it.step() + ": timer expired";
            case SagaInput.CallSucceeded it -> it.step() + ": call succeeded";
            case SagaInput.CallFailed it -> it.step() + (it.refused() ? ": call refused" : ": call failed");
            case SagaInput.CompensationSucceeded it -> it.step() + ": compensation succeeded";
            case SagaInput.CompensationFailed it -> it.step() + ": compensation failed";
            case SagaInput.Cancel it -> "cancel";
            case SagaInput.Retry it -> it.step() + ": retried by an operator";
            case SagaInput.MarkCompensated it -> it.step() + ": marked as compensated by an operator";
            case SagaInput.Resume it -> "its step was removed";
        };
    }

    @Override
    public String describeEffect(SagaCall call) {
        return call.effect();
    }
}
