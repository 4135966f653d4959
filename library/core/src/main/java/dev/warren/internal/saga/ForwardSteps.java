package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;
import static dev.warren.saga.StepState.Status.COMPLETED;
import static dev.warren.saga.StepState.Status.FAILED;
import static dev.warren.saga.StepState.Status.PARKED;
import static dev.warren.saga.StepState.Status.PENDING;
import static dev.warren.saga.StepState.Status.RUNNING;
import static dev.warren.saga.StepState.Status.SKIPPED;
import static dev.warren.saga.StepState.Status.TO_COMPENSATE;

import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The way forward: which steps begin next, and when the saga ends. */
record ForwardSteps<T>(SagaModel<T> model, WorkingInstance<T> saga, Compensations<T> compensations) {

    private static final Duration LONGEST_SLEEP = Duration.ofDays(36_500);

    Updates<T> updates() {
        return new Updates<>(model, saga);
    }

    /** Returns whether a step can be decided only by the reply to its command, and so never before it is requested. */
    boolean needsCommand(Step<T> step) {
        return step.action() instanceof Step.Publish
                && model.replyMatching() != ReplyMatching.FINAL_EVENTS_BY_KEY
                && !saga.execution.matchesByKey();
    }

    /** Begins steps or compensations until the saga has to wait, or ends. */
    void advance() {
        if (saga.status == SagaStatus.COMPLETED && saga.hasStep(TO_COMPENSATE)) {
            saga.status = SagaStatus.RUNNING;
        }
        var loops = new HashSet<String>();
        compensations.begin();
        while (saga.status == SagaStatus.RUNNING && !saga.isWaiting()) {
            List<Step<T>> next = saga.ended ? List.of() : nextStage();
            if (next.isEmpty()) {
                end(SagaStatus.COMPLETED, model.onSuccess());
            } else if (next.getFirst().flow().is(Trait.LOOP)) {
                iterate(next.getFirst(), !loops.add(next.getFirst().name()));
            } else {
                begin(next);
            }
            compensations.begin();
        }
        new Reminders<>(saga).forgetThoseOfEndedSteps();
        updates().forgetKeptIfOver();
        if (saga.hasFailed() && !saga.isWaiting()) {
            end(SagaStatus.COMPENSATED, model.onFailure());
        } else if (saga.hasStep(PARKED) || hasUnansweredStep()) {
            saga.status = SagaStatus.PARKED;
        } else if (saga.hasFailed()) {
            saga.status = SagaStatus.COMPENSATING;
        }
    }

    private boolean hasUnansweredStep() {
        return saga.isCommitted() && saga.steps().stream().anyMatch(it -> it.isUnanswered(saga.get(it)));
    }

    /** Returns the steps of the first stage that has not begun, or the head of a loop whose iteration has ended. */
    private List<Step<T>> nextStage() {
        Step<T> head = null;
        for (List<Step<T>> stage : model.stages()) {
            if (head != null && stage.getFirst().flow().loop() == null) {
                break;
            }
            var pending = new ArrayList<Step<T>>();
            for (Step<T> defined : stage) {
                for (Step<T> step : saga.occurrences(defined)) {
                    if (saga.get(step).status() == PENDING) {
                        pending.add(step);
                    }
                }
            }
            if (!pending.isEmpty()) {
                return pending;
            }
            if (stage.getFirst().flow().is(Trait.LOOP)
                    && saga.get(stage.getFirst()).status() == COMPLETED) {
                head = stage.getFirst();
            }
        }
        return head == null ? List.of() : List.of(head);
    }

    /** An iteration that has ended is final, so its steps are forgotten. */
    void forgetIteration(Step<T> head) {
        saga.steps().stream().filter(it -> head.name().equals(it.flow().loop())).forEach(it -> saga.forget(it.name()));
    }

    static <T> boolean iterates(Step<T> head, StepState state, T data) {
        var entry = head.flow().entry();
        return (state.attempts() > 0 || entry == null || entry.test(data))
                && Objects.requireNonNull(head.condition()).test(data);
    }

    private void iterate(Step<T> head, boolean hasBegunJustNow) {
        forgetIteration(head);
        if (!updates().applyKept(head)) {
            return;
        }
        saga.attemptOrPark(head, () -> {
            if (!iterates(head, saga.get(head), saga.data())) {
                saga.set(head, SKIPPED);
            } else if (hasBegunJustNow) {
                throw new IllegalStateException(
                        "An iteration of loop %s has waited for nothing, so the loop would never end"
                                .formatted(head.name()));
            } else {
                saga.set(head, StepChange.counted(COMPLETED, lastIteration(head) + 1));
            }
        });
    }

    /** The number is part of each idempotency key, and a step may have run in a loop that was removed since. */
    private int lastIteration(Step<T> head) {
        return model.removedSteps().stream()
                .mapToInt(it -> saga.get(it).attempts())
                .reduce(saga.get(head).attempts(), Math::max);
    }

    void begin(List<Step<T>> stage) {
        var ready = new ArrayList<Step<T>>();
        for (Step<T> step : stage) {
            if (isReplaced(step) || updates().applyKept(step)) {
                ready.add(step);
            }
        }
        var wanted = new ArrayList<Step<T>>();
        for (Step<T> step : ready.isEmpty() ? ready : withItems(ready)) {
            saga.attemptOrPark(step, () -> {
                if (!isReplaced(step)
                        && (step.condition() == null || step.condition().test(saga.data()))) {
                    wanted.add(step);
                } else {
                    saga.set(step, SKIPPED);
                }
            });
        }
        for (Step<T> step : List.copyOf(wanted)) {
            dropEarlyReplyIfUnwanted(step);
            String earlyRefusal = saga.get(step).problem();
            if (earlyRefusal != null) {
                wanted.remove(step);
                refuse(step, earlyRefusal);
                if (saga.hasFailed()) {
                    return;
                }
            }
        }
        for (Step<T> step : wanted) {
            Object earlyReply = saga.get(step).reply();
            if (earlyReply != null) {
                complete(step, earlyReply);
            } else {
                saga.set(step, RUNNING);
                send(step);
            }
        }
    }

    /** The instance may have kept it before its definition began to match replies by command. */
    private void dropEarlyReplyIfUnwanted(Step<T> step) {
        StepState state = saga.get(step);
        if (needsCommand(step) && (state.reply() != null || state.problem() != null)) {
            saga.execution.ignored("the kept reply of step %s does not name its command".formatted(step.name()));
            saga.set(step, from(state).withReply(null));
        }
    }

    private List<Step<T>> withItems(List<Step<T>> stage) {
        var items = stage.getFirst().flow().items();
        if (items == null) {
            return stage;
        }
        Step<T> step = stage.getFirst();
        var each = new ArrayList<Step<T>>();
        saga.attemptOrPark(step, () -> {
            items.keys().apply(saga.data()).forEach(key -> each.add(saga.occurrences.bind(step, key)));
            if (each.isEmpty()) {
                saga.set(step, SKIPPED);
            } else {
                saga.forget(step.name());
            }
        });
        return each;
    }

    private boolean isReplaced(Step<T> step) {
        return step.flow().is(Trait.IS_ALTERNATIVE) && isReplaced(step, saga.steps(), saga::get);
    }

    /** Returns whether the step is an alternative to one that has completed. */
    static boolean isReplaced(Step<?> step, List<? extends Step<?>> all, Function<String, StepState> states) {
        if (!step.flow().is(Trait.IS_ALTERNATIVE)) {
            return false;
        }
        Step<?> previous = all.get(all.stream().map(Step::name).toList().indexOf(step.name()) - 1);
        return states.apply(previous.name()).status() == COMPLETED || isReplaced(previous, all, states);
    }

    void send(Step<T> step) {
        var wakes = step.flow().wakes();
        saga.attemptOrPark(step, () -> {
            if (wakes != null) {
                saga.set(step, saga.change(step).attemptAt(endOfSleep(step, wakes.apply(saga.data(), saga.now))));
                return;
            }
            saga.send(step, step.action());
            if (!step.waits()) {
                saga.set(step, saga.change(step).withSuccess().in(COMPLETED));
            } else if (saga.get(step).attempts() == 1) {
                new Reminders<>(saga).schedule(step);
            }
        });
    }

    private Instant endOfSleep(Step<T> step, @Nullable Instant time) {
        if (time == null || time.isAfter(saga.now.plus(LONGEST_SLEEP))) {
            throw new IllegalArgumentException(
                    "Step %s must sleep until a time within 100 years, but it was %s".formatted(step.name(), time));
        }
        // The end may be in the past, because it decides which of the waiting messages were in time.
        Instant end = time.truncatedTo(ChronoUnit.MILLIS);
        if (end.isAfter(saga.occurredAt)) {
            return end;
        }
        Instant earlier = saga.get(step).due();
        return earlier == null
                ? saga.now
                : Collections.max(List.of(end, Collections.min(List.of(earlier, saga.occurredAt))));
    }

    void complete(Step<T> step, Object result) {
        String problem = saga.addToData(step, result);
        if (problem == null) {
            saga.set(step, saga.change(step).withSuccess().in(COMPLETED));
            return;
        }
        if (saga.execution.canStore(result)) {
            saga.set(step, saga.change(step).withReply(result));
        }
        saga.park(step, problem);
    }

    void refuse(Step<T> step, String reason) {
        StepState state = saga.get(step);
        boolean hasAlternative = step.flow().is(Trait.HAS_ALTERNATIVE);
        if (step.flow().is(Trait.PIVOT)) {
            saga.set(step, FAILED);
        } else if (saga.isCommitted() && !hasAlternative) {
            saga.set(step, from(state).refusedOnceMore());
            saga.park(step, reason);
            return;
        } else {
            // The refusal may answer only one of several attempts.
            saga.set(step, state.attempts() > 1 ? TO_COMPENSATE : FAILED);
        }
        if (!hasAlternative) {
            compensations.fail(reason);
        }
    }

    private void end(SagaStatus status, SagaModel.@Nullable Ending<T> ending) {
        String reason = Objects.requireNonNullElse(saga.reason, "");
        String problem = ending == null || saga.ended
                ? null
                : saga.attempt(() -> saga.publish(ending.event().apply(saga.data(), reason)));
        if (problem == null) {
            saga.status = status;
            saga.ended = true;
            updates().forgetKeptIfOver();
            new DataChanges<>(saga).forgetUnneededSnapshots();
        } else {
            saga.parkAtEnd(problem);
        }
    }
}
