package dev.warren.saga.store;

import dev.warren.messaging.events.CommandKeys;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of the header {@link CommandKeys#REPLIES}: the saga that sends a command, and the events that its steps take.
 *
 * @param events their names without versions, because an upcast can change those
 */
record SagaReplies(String saga, List<String> events) {

    static SagaReplies of(SagaModel<?> saga, EventTypes types) {
        return new SagaReplies(
                saga.name(),
                saga.steps().stream()
                        .flatMap(Step::replies)
                        .map(it -> EventTypes.withoutVersion(types.name(it)))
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
        return events.contains(EventTypes.withoutVersion(event));
    }

    String header() {
        return events.isEmpty() ? saga : saga + " " + String.join(" ", events);
    }
}
