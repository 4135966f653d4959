package dev.warren.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A hand-written decider's state, those of its participants, and the messages between them.
 *
 * @param inFlight how many copies of each message have not been delivered
 * @param used how much of each bound this run has used
 */
record DeciderWorld<S>(
        @Nullable S state,
        Instant now,
        List<Object> participants,
        Map<Message, Integer> inFlight,
        Map<Bound, Integer> used) {

    enum Bound {
        DUPLICATES,
        LOST_EFFECTS,
        DEADLINES
    }

    enum Kind {
        START,
        /** May or may not be sent, and may be rejected. */
        COMMAND,
        REPLY,
        EVENT,
        EFFECT
    }

    /** @param participant the index of the receiver of an event or effect, or of the sender of a reply */
    record Message(Kind kind, int participant, Object content) {}

    DeciderWorld<S> plus(Message message) {
        var more = new HashMap<>(inFlight);
        more.merge(message, 1, Integer::sum);
        return new DeciderWorld<>(state, now, participants, Map.copyOf(more), used);
    }

    DeciderWorld<S> minus(Message message) {
        var rest = new HashMap<>(inFlight);
        rest.computeIfPresent(message, (it, copies) -> copies == 1 ? null : copies - 1);
        return new DeciderWorld<>(state, now, participants, Map.copyOf(rest), used);
    }

    DeciderWorld<S> withState(S next) {
        return new DeciderWorld<>(next, now, participants, inFlight, used);
    }

    DeciderWorld<S> at(Instant time) {
        return new DeciderWorld<>(state, time, participants, inFlight, used);
    }

    DeciderWorld<S> withParticipant(int index, Object next) {
        var changed = new ArrayList<>(participants);
        changed.set(index, next);
        return new DeciderWorld<>(state, now, List.copyOf(changed), inFlight, used);
    }

    DeciderWorld<S> using(Bound bound) {
        var more = new HashMap<>(used);
        more.merge(bound, 1, Integer::sum);
        return new DeciderWorld<>(state, now, participants, inFlight, Map.copyOf(more));
    }

    int used(Bound bound) {
        return used.getOrDefault(bound, 0);
    }

    boolean hasMessagesToDeliver() {
        return inFlight.keySet().stream().anyMatch(it -> it.kind() != Kind.COMMAND);
    }
}
