package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;

import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.Objects;
import java.util.stream.IntStream;

/** The reminders of waiting steps. Each is stored as a pending step with a timer, until it is sent. */
record Reminders<T>(WorkingInstance<T> saga) {

    void schedule(Step<T> step) {
        var reminders = step.flow().reminders();
        for (int i = 0; i < reminders.size(); i++) {
            saga.set(
                    StepNames.reminder(step.name(), i),
                    from(StepState.PENDING)
                            .attemptAt(saga.now.plus(reminders.get(i).after())));
        }
    }

    /** A reminder whose function throws loses its timer until the step is retried. */
    void send(Step<T> step, String name) {
        if (saga.get(name).due() == null) {
            return;
        }
        saga.set(name, StepState.PENDING);
        var reminders = step.flow().reminders();
        saga.attemptOrPark(step, () -> {
            IntStream.range(0, reminders.size())
                    .filter(i -> StepNames.reminder(step.name(), i).equals(name))
                    .forEach(i -> saga.publish(reminders.get(i).event().apply(saga.data())));
            saga.forget(name);
        });
    }

    void retry(Step<T> step) {
        for (String name : saga.names(it -> step.name().equals(StepNames.ownerOfReminder(it)))) {
            if (saga.get(name).due() == null) {
                saga.set(name, from(StepState.PENDING).attemptAt(saga.now));
            }
        }
    }

    void forgetThoseOfEndedSteps() {
        for (String name : saga.names(it -> StepNames.ownerOfReminder(it) != null)) {
            StepState step = saga.get(Objects.requireNonNull(StepNames.ownerOfReminder(name)));
            if (step.status() != StepState.Status.RUNNING && !step.isParkedBeforeCompensation()) {
                saga.forget(name);
            }
        }
    }
}
