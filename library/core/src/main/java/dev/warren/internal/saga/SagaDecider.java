package dev.warren.internal.saga;

import dev.warren.internal.events.Subjects;
import dev.warren.internal.saga.Transition.RejectedException;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaInput.CallFailed;
import dev.warren.saga.SagaInput.CallSucceeded;
import dev.warren.saga.SagaInput.Cancel;
import dev.warren.saga.SagaInput.CompensationFailed;
import dev.warren.saga.SagaInput.CompensationSucceeded;
import dev.warren.saga.SagaInput.MarkCompensated;
import dev.warren.saga.SagaInput.Received;
import dev.warren.saga.SagaInput.Resume;
import dev.warren.saga.SagaInput.Retry;
import dev.warren.saga.SagaInput.Start;
import dev.warren.saga.SagaInput.TimedOut;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a {@link SagaDefinition}: maps each input to the {@link Transition} that it causes. */
public final class SagaDecider<T> implements Decider<String, SagaState<T>, SagaInput, SagaCall> {

    /** The reason of a call's failure that stands for its timeout. */
    static final String TIMED_OUT = "timed out";

    interface Change<V> {
        void apply(V target) throws RejectedException;
    }

    private final SagaModel<T> model;
    final Occurrences<T> occurrences;
    private final Map<Class<?>, List<Step<T>>> stepsByReply = new HashMap<>();
    private final Function<Object, ? extends @Nullable Object> subjects;

    /** @param subjects returns the subject of an event */
    public SagaDecider(SagaModel<T> model, Function<Object, ? extends @Nullable Object> subjects) {
        this.model = model;
        this.subjects = subjects;
        occurrences = new Occurrences<>(model);
        for (Step<T> step : occurrences.defined()) {
            step.replies()
                    .forEach(reply -> stepsByReply
                            .computeIfAbsent(reply, it -> new ArrayList<>())
                            .add(step));
        }
    }

    @Override
    public SagaInput toInput(Object event, long sequence) {
        Function<Object, T> start = model.starts().get(event.getClass());
        if (start != null) {
            T data = Objects.requireNonNull(start.apply(event), "The function of startsOn(…) returned null");
            String key = SagaModel.keyText(model.name(), model.key().apply(data));
            return stepsByReply.containsKey(event.getClass()) || model.updates().containsKey(event.getClass())
                    ? new SagaInput.StartedBy(key, data, event)
                    : new Start(key, data);
        }
        Function<Object, ?> correlation = model.correlations().get(event.getClass());
        String key =
                SagaModel.keyText(model.name(), correlation == null ? subjects.apply(event) : correlation.apply(event));
        return model.cancellations().contains(event.getClass())
                ? new Cancel(key, "cancelled: " + event.getClass().getSimpleName())
                : new Received(key, event);
    }

    @Override
    public String key(SagaInput input) {
        return input.key();
    }

    @Override
    public Decision<SagaState<T>, SagaCall> decide(@Nullable SagaState<T> state, SagaInput input, Instant now) {
        return decide(state, input, now, new Execution<>() {});
    }

    public Decision<SagaState<T>, SagaCall> decide(
            @Nullable SagaState<T> state, SagaInput input, Instant now, Execution<T> execution) {
        var saga = new WorkingInstance<>(occurrences, input.key(), state, now, execution);
        return change(saga, transition -> apply(input, transition, new Repairs<>(transition, saga)));
    }

    private void apply(SagaInput input, Transition<T> transition, Repairs<T> repairs) throws RejectedException {
        WorkingInstance<T> saga = transition.saga();
        switch (input) {
            case Start it
            when saga.status != SagaStatus.NOT_STARTED ->
                saga.execution.ignored("an instance with this key has started already");
            case Start it -> transition.start(model.type().cast(it.data()));
            case SagaInput.StartedBy it -> {
                transition.start(model.type().cast(it.data()));
                receive(transition, it.event());
            }
            case Received it -> receive(transition, it.event());
            case SagaInput.Answered it -> ifCurrent(saga, it.step(), step -> answer(transition, step, it.event()));
            case TimedOut it -> {
                String owner = StepNames.ownerOfReminder(it.step());
                if (owner == null) {
                    ifCurrent(saga, it.step(), transition::timerExpired);
                } else {
                    ifCurrent(saga, owner, step -> new Reminders<>(saga).send(step, it.step()));
                }
            }
            case CallSucceeded it -> ifCurrent(saga, it.step(), step -> transition.succeeded(step, it.result()));
            case CallFailed it -> ifCurrent(saga, it.step(), step -> transition.callFailed(step, it, true));
            case SagaInput.CallAbandoned it -> {
                var failure = new CallFailed(it.key(), it.step(), it.attempt(), it.reason(), false);
                ifCurrent(saga, it.step(), step -> transition.callFailed(step, failure, false));
            }
            case CompensationSucceeded it ->
                ifCurrent(saga, it.step(), step -> transition.compensations().succeeded(step, it.round()));
            case CompensationFailed it ->
                ifCurrent(saga, it.step(), step -> transition.compensations().failed(step, it));
            case Cancel it -> transition.cancel(it.reason());
            case Retry it when it.step().equals(SagaState.END) -> repairs.leaveEnd(false);
            case Retry it -> ifCurrent(saga, it.step(), repairs::retry);
            case SagaInput.Skip it when it.step().equals(SagaState.END) -> repairs.leaveEnd(true);
            case SagaInput.Skip it -> ifCurrent(saga, it.step(), repairs::skip);
            case MarkCompensated it -> ifCurrent(saga, it.step(), repairs::markCompensated);
            case Resume it -> transition.sendQueuedCalls();
        }
    }

    /** Applies a rule to one step, for an input that only a running service has. */
    Decision<SagaState<T>, SagaCall> changeStep(
            @Nullable SagaState<T> state,
            String key,
            String step,
            Instant now,
            Execution<T> execution,
            BiConsumer<Transition<T>, Step<T>> rule) {
        var saga = new WorkingInstance<>(occurrences, key, state, now, execution);
        return change(saga, transition -> ifCurrent(saga, step, it -> rule.accept(transition, it)));
    }

    /**
     * Decides about a message, so that no update or cancellation overtakes the end of a sleep.
     *
     * @param isOrdered whether it follows the ordered messages that have arrived, whatever time it states
     * @return empty if the message has to arrive again after the sleep
     */
    Optional<Decision<SagaState<T>, SagaCall>> decideInTimeOrder(
            @Nullable SagaState<T> state, SagaInput message, boolean isOrdered, Instant now, Execution<T> execution) {
        Object event = message instanceof Received it
                ? it.event()
                : message instanceof SagaInput.StartedBy it ? it.event() : null;
        if ((event == null ? !(message instanceof Cancel) : isShared(event.getClass()))
                || (model.updates().isEmpty() && model.cancellations().isEmpty())) {
            return Optional.of(decide(state, message, now, execution));
        }
        var saga = new WorkingInstance<>(occurrences, message.key(), state, now, execution);
        var late = new LateMessages<>(model, saga);
        Instant publishedAt = saga.occurredAt;
        Instant time = isOrdered ? late.notBeforeKept(publishedAt) : publishedAt;
        if (late.sleepBefore(time) == null) {
            return Optional.of(decide(state, message, now, execution));
        }
        if (message instanceof Cancel it) {
            return Optional.of(change(saga, transition -> late.keepCancellation(it.reason(), time, isOrdered)));
        }
        // The timer waits for a message whose own time is earlier, so that one must not wait for the timer.
        if (late.isFull() && late.sleepBefore(publishedAt) != null) {
            return Optional.empty();
        }
        return Optional.ofNullable(event).map(it -> change(saga, transition -> late.keepEvent(it, time, isOrdered)));
    }

    private Decision<SagaState<T>, SagaCall> change(WorkingInstance<T> saga, Change<Transition<T>> change) {
        var transition = Transition.of(model, saga);
        try {
            change.apply(transition);
        } catch (RejectedException e) {
            return Decision.reject("Saga %s %s".formatted(model.name(), e.getMessage()));
        }
        transition.progress().advance();
        new LateMessages<>(model, saga).apply(transition, event -> receive(transition, event));
        return saga.decision();
    }

    /** Returns the steps of an instance in order, each as often as it occurs now. */
    public List<Step<T>> steps(SagaState<?> state) {
        return occurrences.all(state.steps());
    }

    public Step<T> stepNamed(String name) {
        return Objects.requireNonNull(occurrences.named(name), name);
    }

    /** Returns a step of the definition that consumes an event, or null. */
    public @Nullable Step<T> stepOf(Object event) {
        return stepsByReply.containsKey(event.getClass())
                ? stepsByReply.get(event.getClass()).getFirst()
                : null;
    }

    /** Returns whether only its cause shows which step, item or iteration a reply answers. */
    public boolean isShared(Class<?> reply) {
        List<Step<T>> steps = stepsByReply.getOrDefault(reply, List.of());
        return steps.size() > 1 || (!steps.isEmpty() && steps.getFirst().flow().recurs());
    }

    /** Returns whether an instance has sent its pivot, so that its steps are retried without limit. */
    public boolean isCommitted(SagaState<?> state) {
        return occurrences.isCommitted(state);
    }

    private void receive(Transition<T> transition, Object event) throws RejectedException {
        Class<?> type = event.getClass();
        Step<T> step = stepOf(event);
        if (model.updates().containsKey(type)) {
            transition.update(event);
        } else if (step == null) {
            throw new RejectedException("has no step that consumes " + type.getName());
        } else if (!isShared(type)) {
            answer(transition, step, event);
        } else {
            WorkingInstance<T> saga = transition.saga();
            List<Step<T>> asked = guessSteps(saga, event);
            if (asked.size() > 1 || !saga.execution.guessesStep()) {
                throw new RejectedException(
                        ("cannot tell which step a %s answers. Publish it from the handler of the command, or later with"
                                        + " reply(…) and the command's id. Other clients set correlation_id to that id")
                                .formatted(type.getSimpleName()));
            }
            for (Step<T> it : asked) {
                if (saga.get(it).isBeingCompensated() && type.equals(it.confirmedBy())) {
                    transition.compensations().confirmed(it);
                } else {
                    answer(transition, it, event);
                }
            }
        }
    }

    /** Returns the item whose key is a component of the reply, or else the waiting steps that consume it. */
    private List<Step<T>> guessSteps(WorkingInstance<T> saga, Object reply) {
        var consumers = saga.steps().stream()
                .filter(it -> it.replies().anyMatch(reply.getClass()::equals))
                .toList();
        var values = Stream.ofNullable(reply.getClass().getRecordComponents())
                .flatMap(Stream::of)
                .map(it -> String.valueOf(
                        Subjects.named(reply.getClass(), it.getName()).apply(reply)))
                .toList();
        var items = consumers.stream()
                .filter(it -> it.flow().loop() == null
                        && values.stream().anyMatch(value -> it.name().endsWith("[" + value + "]")))
                .toList();
        return items.isEmpty()
                ? consumers.stream()
                        .filter(it -> saga.get(it).status().isWaiting())
                        .toList()
                : items;
    }

    private void answer(Transition<T> transition, Step<T> step, Object event) throws RejectedException {
        Function<Object, String> failure = step.failures().get(event.getClass());
        boolean decides = failure != null || event.getClass().equals(step.completedBy());
        if (decides
                && transition.progress().needsCommand(step)
                && !transition.saga().wasRequested(step)) {
            transition.saga().execution.ignored("step %s has not sent its command".formatted(step.name()));
        } else if (failure != null) {
            var reason = new StringBuilder();
            String problem = transition.saga().attempt(() -> reason.append(failure.apply(event)));
            // The refusal is certain, so the saga fails even without its reason.
            transition.refused(
                    step,
                    problem == null
                            ? reason.toString()
                            : "%s failed: %s; the function of failsOn(…) threw %s"
                                    .formatted(
                                            step.name(),
                                            event.getClass().getSimpleName(),
                                            problem.lines().findFirst().orElse("")));
        } else if (event.getClass().equals(step.completedBy())) {
            transition.succeeded(step, event);
        } else if (step.replies().anyMatch(event.getClass()::equals)) {
            transition.compensations().confirmed(step);
        } else {
            throw new RejectedException(
                    "has no reply %s in step %s".formatted(event.getClass().getName(), step.name()));
        }
    }

    /** An input for an iteration that has ended is a duplicate, and is ignored. */
    private void ifCurrent(WorkingInstance<T> saga, String name, Change<Step<T>> change) throws RejectedException {
        Step<T> step = occurrences.named(name);
        if (step == null) {
            throw new RejectedException("has no step \"%s\"; its steps are %s"
                    .formatted(
                            name, occurrences.defined().stream().map(Step::name).toList()));
        }
        if (StepNames.suffix(name) == null
                ? step.flow().loop() == null
                : !saga.get(name).equals(StepState.PENDING)) {
            change.apply(step);
        }
    }
}
