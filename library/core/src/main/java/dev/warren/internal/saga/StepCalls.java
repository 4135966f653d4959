package dev.warren.internal.saga;

import dev.warren.internal.consume.Guard;
import dev.warren.messaging.MessageMetadata;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the calls of steps, each within its timeout and with its instance's headers. Thread-safe. */
record StepCalls(Programs programs, SagaServices services, Clock clock) {

    private static final Logger log = LoggerFactory.getLogger(StepCalls.class);

    /** Returns false if the effect is that of a hand-written decider. */
    boolean enqueue(SagaEngine.SagaEffect effect, Executor threads, Runnable perform, Consumer<Command> decider) {
        if (!(effect.effect() instanceof SagaCall call)
                || programs.steps(effect.key().saga()) == null) {
            return false;
        }
        Consumer<@Nullable Instant> reschedule = timeout ->
                decider.accept(new Command.SagaCommand(effect.key(), new StepsInput.Rescheduled(call, timeout)));
        Runnable start = () -> {
            Instant now = clock.instant();
            if (!now.isBefore(call.timeout())) {
                reschedule.accept(null);
                return;
            }
            Guard guard = services.calls().guard(call.effect());
            Instant timeout = now.plus(program(effect).calls.timeout(call))
                    .plus(
                            guard != null && guard.hasCircuitBreaker()
                                    ? longestUndecided(effect, call).plus(Calls.MARGIN)
                                    : Duration.ZERO);
            if (timeout.plus(Calls.MARGIN.dividedBy(4)).isAfter(call.timeout())) {
                reschedule.accept(timeout.plus(Calls.MARGIN).truncatedTo(ChronoUnit.MILLIS));
            }
            services.calls()
                    .run(
                            perform,
                            () -> decider.accept(
                                    new Command.SagaCommand(effect.key(), new StepsInput.Interrupted(call))));
        };
        services.calls().of(call.effect()).offer(threads, start, () -> reschedule.accept(null));
        return true;
    }

    /** Returns the input for the end of the call, or null if a shutdown has made it fail. */
    @Nullable
    Object perform(SagaEngine.SagaEffect effect, SagaCall call) {
        Guard guard = services.calls().guard(call.effect());
        if (guard == null) {
            return perform(effect, call, null);
        }
        try (Guard.Permit permit = guard.tryAcquire()) {
            return permit == null ? new StepsInput.Rescheduled(call, null) : perform(effect, call, permit);
        }
    }

    private @Nullable Object perform(SagaEngine.SagaEffect effect, SagaCall call, Guard.@Nullable Permit permit) {
        var program = program(effect);
        InstanceStamp stamp = effect.details().stamp();
        int request =
                effect.state() instanceof SagaState<?> it ? it.step(call.step()).request() : call.round();
        UUID instance = stamp.callId() == null ? stamp.id() : stamp.callId();
        UUID idempotencyKey = program.calls.idempotencyKey(instance, call, request, effect.formerNames());
        Object snapshot = snapshot(effect, call);
        String snapshotBefore = snapshot == null ? null : program.data().toJson(snapshot);
        var after = new AtomicReference<String>();
        var thrown = new AtomicReference<Throwable>();
        SagaInput outcome = program.calls.perform(call, idempotencyKey, handler -> {
            var message =
                    new MessageMetadata(idempotencyKey, call.effect(), null, call.attempt(), null, stamp.headers());
            try {
                return services.calls()
                        .within(
                                program.calls.timeout(call),
                                call.effect(),
                                stamp.headers().isEmpty()
                                        ? handler
                                        : () -> services.interceptors().around(message, handler));
            } catch (Throwable e) {
                thrown.set(e);
                if (services.calls().isAborted()) {
                    log.info(
                            "A call of effect {} was interrupted by the shutdown, and will be repeated", call.effect());
                    throw new Calls.TimedOutException(e);
                }
                throw e;
            } finally {
                if (effect.state() instanceof SagaState<?> state && state.data() != null) {
                    after.set(program.data().toJson(state.data()));
                }
            }
        });
        if (thrown.get() != null && services.calls().isAborted()) {
            return null;
        }
        Object input = permit == null
                        || isAttempt(permit, idempotencyKey, outcome, thrown.get(), longestUndecided(effect, call))
                ? outcome
                : new StepsInput.Postponed(call, outcome);
        if (snapshot != null && !program.data().toJson(snapshot).equals(snapshotBefore)) {
            return call.abandoned(StepsDecision.CHANGED_TWICE);
        }
        String before = effect.details().data();
        return before == null || after.get() == null || before.equals(after.get())
                ? input
                : new StepsInput.ChangingCall(call, input, before, after.get());
    }

    /** Returns the earlier data from which the request was created, or null if that is the current data. */
    private static @Nullable Object snapshot(SagaEngine.SagaEffect effect, SagaCall call) {
        if (!(effect.state() instanceof SagaState<?> state)) {
            return null;
        }
        var snapshots = state.step(call.step()).snapshots();
        return snapshots.request() == null && call.isCompensation() ? snapshots.compensation() : snapshots.request();
    }

    /** Reports the outcome to the circuit breaker, and blocks until that has decided about a failure. */
    private static boolean isAttempt(
            Guard.Permit permit, UUID call, SagaInput outcome, @Nullable Throwable thrown, Duration longestWait) {
        if (thrown == null) {
            permit.succeeded(call);
            return true;
        }
        boolean isRetryable = (outcome instanceof SagaInput.CallFailed action && !action.refused())
                || (outcome instanceof SagaInput.CompensationFailed compensation && !compensation.refused());
        return !isRetryable || permit.failed(call, thrown, longestWait).join();
    }

    /** The calls that began just after this one must have time to fail as well. */
    private Duration longestUndecided(SagaEngine.SagaEffect effect, SagaCall call) {
        return program(effect).calls.timeout(call).plusSeconds(10);
    }

    private StepsProgram<?> program(SagaEngine.SagaEffect effect) {
        return Objects.requireNonNull(programs.steps(effect.key().saga()));
    }
}
