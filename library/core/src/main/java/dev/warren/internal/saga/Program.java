package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the store needs to know about one saga, whether it is defined by steps or written as a decider. */
public interface Program<S, I, F> {

    /** The columns that hold a state. */
    record Columns(@Nullable String data, String progress) {}

    String name();

    Decider<?, S, I, F> decider();

    SagaStatus status(S state);

    /** Returns null unless the instance is active. */
    @Nullable
    String step(S state);

    @Nullable
    Instant deadline(S state);

    I onDeadline(String key, S state);

    /** Returns the state after an outage that does not count towards its deadlines. */
    default S postpone(S state, Duration by) {
        return state;
    }

    /** Returns an input that a forecast may assume although no reply arrives. */
    default Optional<I> assumed(String key, S present, S future) {
        return Optional.empty();
    }

    /** Returns the subject whose erasure deletes the instance; null if that is its key. */
    default @Nullable Object person(S state) {
        return null;
    }

    Duration retention();

    /** @param formerNames see {@link #formerNames} */
    Columns write(S state, Map<String, String> formerNames);

    /** @throws UnreadableStateException if this release cannot read the columns */
    S read(@Nullable String json, JsonNode progress);

    /**
     * Returns the names under which an instance stored the steps that were renamed since, by their current names. The
     * instance keeps them, because they are part of the idempotency keys of its calls.
     */
    default Map<String, String> formerNames(JsonNode progress) {
        return Map.of();
    }

    /** @throws UnreadableStateException if reading and writing the columns would lose a value */
    void requireNoLoss(@Nullable String json, JsonNode progress);

    /** Names an input in the history, without its content. */
    default String describeInput(Object input) {
        return input.getClass().getSimpleName();
    }

    default String describeEffect(F effect) {
        return effect.getClass().getSimpleName();
    }

    /** Returns what a decision does, for the history and the forecast. */
    default List<String> actions(Decision.Decided<S, F> decision) {
        var actions = new ArrayList<String>();
        decision.published()
                .forEach(it -> actions.add("publish " + it.event().getClass().getSimpleName()));
        decision.effects().forEach(it -> actions.add("call " + describeEffect(it)));
        return actions;
    }
}
