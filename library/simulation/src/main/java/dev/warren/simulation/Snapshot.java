package dev.warren.simulation;

import java.util.List;

/**
 * The state of a decider and of its participants at one moment, for the invariants of a {@link DeciderVerifier}.
 *
 * @param <S> the decider's state
 * @since 0.1.0
 */
public final class Snapshot<S> {

    private final S state;
    private final List<FakeParticipant<?>> participants;
    private final List<Object> participantStates;

    Snapshot(S state, List<FakeParticipant<?>> participants, List<Object> participantStates) {
        this.state = state;
        this.participants = participants;
        this.participantStates = participantStates;
    }

    /** Returns the decider's state. */
    public S state() {
        return state;
    }

    /** @throws IllegalArgumentException if the participant was not added to the verifier */
    @SuppressWarnings("unchecked") // the two lists have the same order
    public <P> P stateOf(FakeParticipant<P> participant) {
        int index = participants.indexOf(participant);
        if (index < 0) {
            throw new IllegalArgumentException(
                    "Participant %s is unknown. Pass the same object to participant(…)".formatted(participant.name));
        }
        return (P) participantStates.get(index);
    }
}
