package dev.warren.internal.saga;

import dev.warren.internal.consume.SagaEvent;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.decider.InterceptedInputs;
import dev.warren.internal.decider.QueuedEffects;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Effects;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All sagas of a service as one decider, so that the engine handles their inputs in shared transactions. */
public record SagaEngine(Programs programs, Clock clock, SagaServices services)
        implements Decider<SagaKey, StoredSaga, Command, SagaEngine.SagaEffect>,
                Effects<Command, SagaEngine.SagaEffect>,
                QueuedEffects<Command, SagaEngine.SagaEffect>,
                InterceptedInputs {

    /**
     * @param effect an effect of the saga's decider
     * @param state that has requested it
     */
    public record SagaEffect(
            SagaKey key, Object effect, Map<String, String> formerNames, Object state, RowDetails details) {}

    @Override
    public boolean isIntercepted(String handler, Object event) {
        return services.interceptors().addsHeaders()
                && programs.model(Programs.sagaOf(handler))
                        .filter(it -> it.starts().containsKey(event.getClass()))
                        .isPresent();
    }

    /** @param event a {@link SagaEvent} */
    @Override
    public Command toInput(Object event, long sequence) {
        return toInput(event, sequence, Map.of());
    }

    @Override
    public Command toInput(Object event, long sequence, Map<String, String> headers) {
        var routed = (SagaEvent) event;
        String saga = Programs.sagaOf(routed.handler());
        Object input = programs.get(saga).decider().toInput(routed.event(), sequence, headers);
        if (programs.steps(saga) == null) {
            return command(saga, input);
        }
        SagaOrigin origin = Objects.requireNonNull(routed.origin());
        Object delivered = input instanceof SagaInput.Start || input instanceof SagaInput.StartedBy
                ? startInput(saga, (SagaInput) input, origin, routed)
                : input;
        UUID cause = CommandIds.parse(routed.causationId());
        return new Command.SagaCommand(
                key(saga, input), new StepsInput.Delivered(routed.event(), delivered, cause, origin));
    }

    /**
     * Returns the command with which the calling thread starts an instance.
     *
     * @param origin the message that is being handled, or null
     */
    public Command start(String saga, SagaInput start, @Nullable SagaOrigin origin) {
        return new Command.SagaCommand(key(saga, start), startInput(saga, start, origin, null));
    }

    /** @param event null if the calling thread starts the instance */
    private StepsInput startInput(
            String saga, SagaInput start, @Nullable SagaOrigin origin, @Nullable SagaEvent event) {
        Object data = start instanceof SagaInput.StartedBy it ? it.data() : ((SagaInput.Start) start).data();
        MessageMetadata message = event == null ? null : event.intercepted();
        Map<String, String> headers = event != null && message == null
                ? Map.of()
                : services.interceptors().headers(saga, data, message);
        return new StepsInput.Start(
                start, headers, origin, event == null ? null : event.event().getClass());
    }

    /** Addresses an input of a saga's decider to its instance. */
    public Command command(String saga, Object input) {
        return new Command.SagaCommand(key(saga, input), input);
    }

    private SagaKey key(String saga, Object input) {
        return new SagaKey(
                saga, SagaModel.keyText(saga, programs.get(saga).decider().key(input)));
    }

    @Override
    public SagaKey key(Command command) {
        return command.key();
    }

    @Override
    public Retries retries(Command command) {
        return command instanceof Command.SagaCommand it && !(it.input() instanceof StepsInput)
                ? programs.get(it.key().saga()).decider().retries(it.input())
                : Retries.DEFAULT;
    }

    @Override
    public Decision<StoredSaga, SagaEffect> decide(@Nullable StoredSaga stored, Command command, Instant now) {
        return decide(stored, command, now, true);
    }

    Decision<StoredSaga, SagaEffect> decide(
            @Nullable StoredSaga stored, Command command, Instant now, boolean withEffects) {
        if (stored != null) {
            new NewerReleases(programs, services).requireOwn(stored);
            if (stored.state() instanceof UnreadableStateException e) {
                throw new IllegalStateException(
                        "An instance of saga %s %s".formatted(stored.key().saga(), e.getMessage()));
            }
        }
        var change = new SagaChange(programs, services.definitions(), services.calls(), command.key(), stored, now);
        return switch (command) {
            case Command.SagaCommand it -> change.apply(it.input(), withEffects);
            case Command.SagaDeadline it -> hasMoved(stored, it.deadline()) ? Decision.ignore() : change.expire();
            case Command.SagaCallSkipped it -> Decision.ignore();
        };
    }

    /** A later deadline than the one that was found may have to wait for further messages. */
    private static boolean hasMoved(@Nullable StoredSaga stored, @Nullable Instant found) {
        Instant deadline = stored == null ? null : stored.deadline();
        return found != null && deadline != null && deadline.isAfter(found);
    }

    @Override
    public boolean enqueue(SagaEffect effect, Executor threads, Runnable perform, Consumer<Command> decider) {
        return new StepCalls(programs, services, clock).enqueue(effect, threads, perform, decider);
    }

    @Override
    public Command perform(SagaEffect effect) {
        SagaKey key = effect.key();
        Object outcome = programs.get(key.saga()) instanceof DeciderProgram<?, ?, ?> own
                ? own.perform(effect.effect())
                : new StepCalls(programs, services, clock).perform(effect, (SagaCall) effect.effect());
        return outcome == null ? new Command.SagaCallSkipped(key) : new Command.SagaCommand(key, outcome);
    }

    @Override
    public int pending() {
        return services.calls().pending();
    }

    @Override
    public void stop() {
        services.calls().stop();
    }

    @Override
    public List<Runnable> abort() {
        return services.calls().abort();
    }

    @Override
    public String dependency() {
        return "effects";
    }
}
