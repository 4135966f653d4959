package dev.warren.simulation;

import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hands the events and calls of one decision to the participants of its steps, in the order of the steps. */
final class StepOutputs {

    record Delivery(StepParticipant participant, List<RunRecord.Request> requests) {}

    private final List<Object> events = new ArrayList<>();
    private final Decision.Decided<?, SagaCall> decision;

    StepOutputs(Decision.Decided<?, SagaCall> decision) {
        decision.published().forEach(it -> events.add(it.event()));
        this.decision = decision;
    }

    /** Steps may publish events of the same class, so the counters of the step's state show whose event it is. */
    Delivery deliver(Step<?> step, StepState before, StepState after, StepParticipant participant) {
        StepParticipant next = participant;
        var requests = new ArrayList<RunRecord.Request>();
        if (after.attempts() != before.attempts() && take(step.action())) {
            next = step.waits() ? next.asked(1) : next.tookEffect();
            requests.add(new RunRecord.Request(Math.min(after.request(), 0), published(step.action())));
        }
        if (step.onlyCompensates() && after.succeeded() && !before.succeeded()) {
            next = next.tookEffect();
        }
        var compensation = step.compensation();
        boolean isSent = after.compensations() != before.compensations() || after.round() != before.round();
        if (compensation != null && isSent && take(compensation.action())) {
            next = compensation.waits() ? next.askedToUndo(0, 0) : next.undone();
            requests.add(new RunRecord.Request(after.request(), published(compensation.action())));
        }
        for (SagaCall call : decision.effects()) {
            if (call.step().equals(step.name())) {
                next = call.isCompensation()
                        ? next.askedToUndo(call.round(), call.attempt())
                        : next.asked(call.attempt());
                requests.add(new RunRecord.Request(after.request(), List.of(call.request())));
            }
        }
        return new Delivery(next, requests);
    }

    /** Returns the events that no step has taken. */
    List<Object> rest() {
        return events;
    }

    private List<Object> published(Step.@Nullable Action<?> action) {
        return decision.published().stream()
                .<Object>map(PublishedEvent::event)
                .filter(it -> action instanceof Step.Publish<?> publish
                        && publish.type().isInstance(it))
                .toList();
    }

    private boolean take(Step.@Nullable Action<?> action) {
        if (action instanceof Step.Publish<?> publish) {
            for (int index = 0; index < events.size(); index++) {
                if (publish.type().isInstance(events.get(index))) {
                    events.remove(index);
                    return true;
                }
            }
        }
        return false;
    }
}
