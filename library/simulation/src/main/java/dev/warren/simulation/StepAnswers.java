package dev.warren.simulation;

import dev.warren.internal.saga.SagaDecider;
import dev.warren.internal.saga.StepNames;
import dev.warren.saga.SagaInput;
import dev.warren.saga.Step;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The inputs with which the participant of a step can answer. A call that fails needs no sample, so it has none. */
record StepAnswers(List<SagaInput> successes, List<SagaInput> refusals, List<SagaInput> confirmations) {

    /** Returns the event or the result that an input carries. */
    static Object payload(SagaInput input) {
        return switch (input) {
            case SagaInput.Received it -> it.event();
            case SagaInput.Answered it -> it.event();
            case SagaInput.StartedBy it -> it.event();
            default -> ((SagaInput.CallSucceeded) input).result();
        };
    }

    /** Addresses the answers of a step in a loop to one iteration. */
    StepAnswers forOccurrence(String name) {
        UnaryOperator<SagaInput> address = input -> switch (input) {
            case SagaInput.Answered it -> new SagaInput.Answered(it.key(), name, it.event());
            case SagaInput.CallSucceeded it -> new SagaInput.CallSucceeded(it.key(), name, it.result());
            default -> input;
        };
        return new StepAnswers(
                successes.stream().map(address).toList(),
                refusals.stream().map(address).toList(),
                confirmations);
    }

    /** Uses the user's samples, and makes up the others. */
    record Source(
            SagaDecider<?> decider, SagaInput.Start start, List<Object> replies, Map<String, List<Object>> results) {

        StepAnswers answers(Step<?> step) {
            return new StepAnswers(
                    step.isCall() ? results(step) : replies(step, Stream.ofNullable(step.completedBy())),
                    replies(step, step.failures().keySet().stream()),
                    inputs(Stream.ofNullable(step.confirmedBy())));
        }

        /** A service learns from its cause which step a shared reply answers. */
        private List<SagaInput> replies(Step<?> step, Stream<Class<?>> events) {
            return inputs(events).stream()
                    .map(input -> input instanceof SagaInput.Received it
                                    && decider.isShared(it.event().getClass())
                            ? new SagaInput.Answered(it.key(), step.name(), it.event())
                            : input)
                    .toList();
        }

        List<SagaInput> inputs(Stream<Class<?>> events) {
            return events.flatMap(this::samples)
                    .map(it -> decider.toInput(it, 1))
                    .toList();
        }

        List<SagaInput> updates(Class<?> type, UpdateSamples<?> variants) {
            boolean isGiven = replies.stream().anyMatch(type::isInstance);
            return samples(type)
                    .flatMap(it -> isGiven ? Stream.of(it) : variants.of(it).stream())
                    .filter(this::reachesInstance)
                    .map(it -> decider.toInput(it, 1))
                    .toList();
        }

        private Stream<Object> samples(Class<?> type) {
            var given = replies.stream().filter(type::isInstance).toList();
            for (Object reply : given) {
                String key = decider.toInput(reply, 1).key();
                if (!key.equals(start.key())) {
                    throw new IllegalArgumentException(
                            ("The sample %s belongs to the instance %s, but the sample data has the key %s. Correct"
                                            + " the sample, or name the event's key with correlate(…)")
                                    .formatted(type.getSimpleName(), key, start.key()));
                }
            }
            return !given.isEmpty()
                    ? given.stream()
                    : Stream.of(factory()
                            .events(type)
                            .filter(this::reachesInstance)
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException(
                                    ("Cannot create a %s whose subject is the key %s. Pass a sample to replies(…). If"
                                                    + " its subject is not the saga's key, add correlate(…) to the saga")
                                            .formatted(type.getName(), start.key()))));
        }

        private boolean reachesInstance(Object event) {
            try {
                return decider.toInput(event, 1).key().equals(start.key());
            } catch (RuntimeException rejectsMadeUpValues) {
                return false;
            }
        }

        private List<SagaInput> results(Step<?> step) {
            var success = step.success();
            List<Object> values =
                    success == null ? List.of(true) : results(StepNames.base(step.name()), success.type());
            return values.stream()
                    .<SagaInput>map(it -> new SagaInput.CallSucceeded(start.key(), step.name(), it))
                    .toList();
        }

        private List<Object> results(String step, Class<?> type) {
            List<Object> given = results.get(step);
            return given != null
                    ? given
                    : List.of(factory()
                            .result(type)
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "Cannot create a %s as the result of step %s. Pass a sample to results(\"%s\", …)"
                                            .formatted(type.getName(), step, step))));
        }

        private SampleFactory factory() {
            return new SampleFactory(start.data(), start.key());
        }
    }
}
