package dev.warren.internal.saga;

import dev.warren.internal.events.CommandKeys;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of the header {@link CommandKeys#REPLIES}: the saga that sends a command, and the events that it awaits in reply.
 *
 * @param events their names without versions, because an upcast can change those
 */
record SagaReplies(String saga, List<String> events) {

    /** The answer to a step's command can also complete a step that only waits. */
    static SagaReplies ofAction(SagaModel<?> saga, Step<?> step, SagaEventTypes types) {
        var steps =
                Stream.<Step<?>>concat(Stream.of(step), saga.steps().stream().filter(it -> it.action() == null));
        return of(
                saga,
                steps.flatMap(
                        it -> Stream.concat(Stream.ofNullable(it.completedBy()), it.failures().keySet().stream())),
                types);
    }

    static SagaReplies ofCompensation(SagaModel<?> saga, Step<?> step, SagaEventTypes types) {
        Class<?> confirmation = step.confirmedBy();
        return of(
                saga,
                confirmation == null
                        ? Stream.empty()
                        : Stream.concat(Stream.of(confirmation), step.failures().keySet().stream()),
                types);
    }

    private static SagaReplies of(SagaModel<?> saga, Stream<Class<?>> events, SagaEventTypes types) {
        return new SagaReplies(
                saga.name(),
                events.map(it -> SagaEventTypes.withoutVersion(types.name(it)))
                        .distinct()
                        .sorted()
                        .toList());
    }

    static @Nullable SagaReplies parse(@Nullable String header) {
        if (header == null) {
            return null;
        }
        var words = List.of(header.split(" ", -1));
        return new SagaReplies(words.getFirst(), words.subList(1, words.size()));
    }

    boolean include(String event) {
        return events.contains(SagaEventTypes.withoutVersion(event));
    }

    String header() {
        return events.isEmpty() ? saga : saga + " " + String.join(" ", events);
    }
}
