package dev.warren.saga;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.messaging.NonRetryableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link SagaDefinition}, as the store, the console and the verifier read it.
 *
 * @param stages the steps in order; those of one stage run in parallel
 * @param starts the events that start the saga, each with a function that returns its data
 * @param correlations functions that return the saga's key from an event, for events whose subject is not the key
 * @param person returns the subject whose erasure deletes an instance
 * @param renamedSteps the current name of a step, by its former name
 * @param runsIfPassed for the steps that state it, whether an instance that is past their place runs them
 * @param dataMigrations by the version that they produce
 * @param updates the events that change the data, each with its function
 * @param updateSteps the names of the steps to which an update is limited, for each update that is
 * @param replyMatching null unless the definition states it
 */
public record SagaModel<T>(
        String name,
        Class<T> type,
        Function<? super T, ?> key,
        List<List<Step<T>>> stages,
        Map<Class<?>, Function<Object, T>> starts,
        Set<Class<?>> cancellations,
        Map<Class<?>, Function<Object, ?>> correlations,
        @Nullable Ending<T> onSuccess,
        @Nullable Ending<T> onFailure,
        Duration retention,
        Function<? super T, ?> person,
        Map<String, String> renamedSteps,
        Set<String> removedSteps,
        Map<String, Boolean> runsIfPassed,
        NavigableMap<Integer, Consumer<ObjectNode>> dataMigrations,
        Map<Class<?>, BiFunction<T, Object, T>> updates,
        Map<Class<?>, Set<String>> updateSteps,
        @Nullable ReplyMatching replyMatching) {

    private static final int LONGEST_KEY = 255;

    /** @param event creates the event from the data and the reason of the failure, which is empty after a success */
    public record Ending<T>(Class<?> type, BiFunction<T, String, ?> event) {}

    public List<Step<T>> steps() {
        return stages.stream().flatMap(List::stream).toList();
    }

    /** Returns the classes of the events that the saga consumes. */
    public List<Class<?>> consumed() {
        return Stream.of(
                        starts.keySet().stream(),
                        cancellations.stream(),
                        updates.keySet().stream(),
                        steps().stream().flatMap(Step::replies))
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /** Returns the classes of the events that the saga publishes. */
    public List<Class<?>> published() {
        Stream<Class<?>> ofSteps = steps().stream()
                .flatMap(Step::actions)
                .flatMap(it -> it instanceof Step.Publish<T> publish ? Stream.of(publish.type()) : Stream.empty());
        Stream<Class<?>> endings = Stream.concat(Stream.ofNullable(onSuccess), Stream.ofNullable(onFailure))
                .map(Ending::type);
        Stream<Class<?>> reminders =
                steps().stream().flatMap(it -> it.flow().reminders().stream()).map(StepFlow.Reminder::type);
        return Stream.of(ofSteps, reminders, endings)
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /** Returns the names of the effects that the saga calls. */
    public List<String> effects() {
        return steps().stream()
                .flatMap(Step::actions)
                .filter(Step.Call.class::isInstance)
                .map(Step.Action::label)
                .distinct()
                .toList();
    }

    /** Returns the saga as a Mermaid flowchart. */
    public String mermaid() {
        return Mermaid.of(this);
    }

    /**
     * Returns the name of the pivot if it may have taken effect, so that the instance can only go forward.
     *
     * @param failure why the instance failed or was cancelled, or null
     */
    public Optional<String> sentPivot(Map<String, StepState> states, @Nullable String failure) {
        return steps().stream()
                .filter(it -> failure == null && it.flow().is(StepFlow.Trait.PIVOT))
                .map(Step::name)
                .filter(it -> states.getOrDefault(it, StepState.PENDING).isBeyondReturn())
                .findFirst();
    }

    /**
     * Returns a key as it is stored.
     *
     * @throws NonRetryableException if the key is null, empty, too long or contains a NUL character
     */
    public static String keyText(String saga, @Nullable Object key) {
        String text = key == null ? "" : key.toString();
        if (text.isEmpty() || text.length() > LONGEST_KEY || text.indexOf('\0') >= 0) {
            throw new NonRetryableException(
                    "The key of saga %s must have 1 to %s characters and no NUL character, but %s"
                            .formatted(saga, LONGEST_KEY, key == null ? "was null" : "had " + text.length()));
        }
        return text;
    }
}
