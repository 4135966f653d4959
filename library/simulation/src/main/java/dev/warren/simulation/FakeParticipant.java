package dev.warren.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Describes another service for a {@link DeciderVerifier}: every way in which it may react to the decider's events and
 * effects. Immutable.
 *
 * {@snippet :
 * FakeParticipant<Room> hotel = FakeParticipant.of("hotel", Room.FREE)
 *         .on(TripRequested.class, (room, trip) -> List.of(
 *                 Reaction.become(Room.TAKEN).reply(new RoomReserved(trip.id())),
 *                 Reaction.become(room))) // stays silent
 *         .on(TripCancelled.class, (room, trip) -> List.of(Reaction.become(Room.FREE)));
 * }
 *
 * @param <P> its state, which must be immutable and implement {@code equals}, like an enum or a record
 * @since 0.1.0
 */
public final class FakeParticipant<P> {

    final String name;
    final P initial;
    private final Map<Class<?>, BiFunction<P, Object, List<Reaction<P>>>> handlers;

    private FakeParticipant(String name, P initial, Map<Class<?>, BiFunction<P, Object, List<Reaction<P>>>> handlers) {
        this.name = name;
        this.initial = initial;
        this.handlers = handlers;
    }

    /** @param name appears in the sequence that shows a fault */
    public static <P> FakeParticipant<P> of(String name, P initial) {
        return new FakeParticipant<>(name, initial, Map.of());
    }

    /**
     * Returns a copy that also receives an event or effect of this type.
     *
     * @param reactions a pure function that returns at least one reaction; each is explored
     */
    public <M> FakeParticipant<P> on(Class<M> type, BiFunction<P, ? super M, List<Reaction<P>>> reactions) {
        var more = new LinkedHashMap<>(handlers);
        if (more.put(type, (state, message) -> reactions.apply(state, type.cast(message))) != null) {
            throw new IllegalArgumentException("Participant %s already reacts to %s. List all reactions in one call"
                    .formatted(name, type.getName()));
        }
        return new FakeParticipant<>(name, initial, more);
    }

    boolean receives(Object message) {
        return handlers.keySet().stream().anyMatch(type -> type.isInstance(message));
    }

    @SuppressWarnings("unchecked") // the state is the initial one, or that of one of its reactions
    List<Reaction<P>> react(Object state, Object message) {
        var reactions = new ArrayList<Reaction<P>>();
        handlers.forEach((type, handler) -> {
            if (type.isInstance(message)) {
                reactions.addAll(handler.apply((P) state, message));
            }
        });
        if (reactions.isEmpty()) {
            throw new IllegalArgumentException(
                    "Participant %s has no reaction to %s in state %s. To stay silent, return Reaction.become(state)"
                            .formatted(name, message.getClass().getSimpleName(), state));
        }
        return reactions;
    }
}
