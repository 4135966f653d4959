package dev.warren.internal.saga;

import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Recognizes the commands that an instance has not sent yet. A participant has one only if a restore has undone it. */
record UnsentCommands(StepsProgram<?> program, SentCommands sent) {

    /** An id is a hash, so the candidates have to be tried. */
    private static final int ITERATIONS_AHEAD = 1000;

    private static final int REQUESTS_AHEAD = 3;

    /** Returns the step that would send the command and consumes this class, or null. */
    @Nullable
    Step<?> stepOf(@Nullable UUID command, Class<?> reply) {
        SagaState<?> state = sent.state();
        UUID instance = sent.instance();
        if (command == null
                || state == null
                || instance == null
                || !CommandIds.hasStartTime(command, instance)
                || state.steps().keySet().stream().anyMatch(it -> wasSent(it, state.step(it), command))) {
            return null;
        }
        Step<?> unreadList = null;
        for (Step<?> step : program.model().steps()) {
            if (step.replies().anyMatch(reply::equals)) {
                List<String> names = names(step, state);
                if (names.stream().anyMatch(it -> follows(it, state.step(it), command))) {
                    return step;
                }
                // Its items can come with a later reply, so only the start time can be compared.
                if (names.isEmpty() && state.step(step.name()).status() != StepState.Status.SKIPPED) {
                    unreadList = step;
                }
            }
        }
        return unreadList;
    }

    private boolean wasSent(String name, StepState step, UUID command) {
        int round = sent.roundOf(name, command);
        return round > 0 || (round == 0 && step.attempts() > 0);
    }

    private boolean follows(String name, StepState step, UUID command) {
        return IntStream.rangeClosed(step.request() - REQUESTS_AHEAD, step.request() + REQUESTS_AHEAD)
                .filter(it -> it > step.round() || it < Math.min(0, step.request()) || step.attempts() == 0)
                .anyMatch(it -> sent.id(name, it).equals(command));
    }

    private static List<String> names(Step<?> step, SagaState<?> state) {
        String loop = step.flow().loop();
        if (loop != null) {
            StepState head = state.step(loop);
            int first = head.attempts() + (head.status() == StepState.Status.COMPLETED ? 0 : 1);
            return IntStream.rangeClosed(first, first + ITERATIONS_AHEAD)
                    .mapToObj(it -> StepNames.occurrence(step.name(), it))
                    .toList();
        }
        return step.flow().items() == null
                ? List.of(step.name())
                : state.steps().keySet().stream()
                        .filter(it -> it.startsWith(step.name() + "["))
                        .toList();
    }
}
