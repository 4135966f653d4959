package dev.warren.simulation;

import static dev.warren.simulation.Reaction.become;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.simulation.Lockers.Bug;
import dev.warren.simulation.Lockers.Input;
import dev.warren.simulation.Lockers.Lock;
import dev.warren.simulation.Lockers.Rental;
import dev.warren.simulation.Lockers.Status;
import dev.warren.simulation.Lockers.Unlock;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeciderVerifierTest {

    private static final FakeParticipant<Boolean> DOOR = FakeParticipant.of("door", false)
            .on(Lock.class, (locked, lock) -> List.of(become(true).publish("LOCKED", 1)))
            .on(Unlock.class, (locked, unlock) -> List.of(become(false)));

    static DeciderVerifier<Rental, Input, Lock> verifier(Bug bug) {
        return DeciderVerifier.of(new Lockers(bug), Input.RENT, rental -> rental.status() != Status.WAITING)
                .deadline(Rental::deadline, rental -> Input.EXPIRED)
                .participant(DOOR)
                .atEnd(
                        "only a rented locker is locked",
                        it -> it.stateOf(DOOR) == (it.state().status() == Status.RENTED));
    }

    @Test
    void a_correct_decider_is_verified_although_it_rejects_a_command() {
        assertThat(verifier(Bug.NONE).mayReceive(Input.GIVE_UP).verify().toString())
                .contains("Decider Lockers is verified", "Duplicates: at most 1", "Expired deadlines: no limit");
    }

    @Test
    void an_ignored_late_success_is_found() {
        assertThatThrownBy(verifier(Bug.IGNORES_LATE_SUCCESS)::verify)
                .hasMessageContainingAll(
                        "\"only a rented locker is locked\" does not hold",
                        "2. The deadline expires",
                        "3. door receives Unlock",
                        "4. door receives Lock");
    }

    @Test
    void a_wait_for_an_effect_without_a_deadline_is_found_although_a_command_could_end_it() {
        assertThatThrownBy(verifier(Bug.NO_DEADLINE).mayReceive(Input.GIVE_UP)::verify)
                .hasMessageContainingAll("It can wait forever", "Lock is lost in a crash");
        verifier(Bug.NO_DEADLINE).lostEffects(0).verify();
    }

    @Test
    void a_deadline_that_is_never_cleared_is_found() {
        assertThatThrownBy(verifier(Bug.KEEPS_DEADLINE)::verify).hasMessageContaining("neither clears nor moves");
    }

    @Test
    void deadlines_that_go_in_circles_are_found() {
        assertThatThrownBy(verifier(Bug.GOES_IN_CIRCLES)::verify).hasMessageContaining("it can repeat forever");
    }

    @Test
    void a_rejected_duplicate_is_found() {
        assertThatThrownBy(verifier(Bug.REJECTS_DUPLICATE)::verify)
                .hasMessageContainingAll("dead letter: already rented", "will arrive again");
        verifier(Bug.REJECTS_DUPLICATE).duplicates(0).verify();
    }

    @Test
    void a_decider_that_retries_forever_passes_only_with_a_stated_bound() {
        assertThatThrownBy(verifier(Bug.RETRIES_FOREVER).maxStates(500)::verify)
                .hasMessageContainingAll("is not verified", "expiredDeadlines(…)");

        assertThat(verifier(Bug.RETRIES_FOREVER).expiredDeadlines(2).verify().statesAtBound())
                .isPositive();
    }

    @Test
    void an_invariant_is_checked_while_messages_are_in_flight() {
        var verifier = verifier(Bug.NONE)
                .invariant("never locked in vain", it -> it.state().status() != Status.GIVEN_UP || !it.stateOf(DOOR));

        assertThatThrownBy(verifier::verify).hasMessageContaining("never locked in vain");
    }

    @Test
    void an_effect_without_a_participant_is_reported() {
        assertThatThrownBy(DeciderVerifier.of(new Lockers(Bug.NONE), Input.RENT, rental -> true)::verify)
                .hasMessageContaining("No participant performs the effect");
    }
}
