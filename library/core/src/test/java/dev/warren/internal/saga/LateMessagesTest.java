package dev.warren.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.saga.Rentals.Hold;
import dev.warren.internal.saga.Rentals.Rental;
import dev.warren.messaging.Decision;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Messages arrive in another order than they were published in, while the timer of an ended sleep waits for them. */
class LateMessagesTest {
    private static final SagaDefinition<Rental> SAGA = Rentals.extensible()
            .cancelsOn(Rentals.Refused.class)
            .sleep("grace", Duration.ofSeconds(10))
            .step("tell", s -> s.publish(Hold.class, it -> new Hold("R", it.days())))
            .step("quote", Rentals::quote);

    private final SagaRun<Rental> run = Rentals.started(SAGA);

    private void arrive(Object event, int second, boolean isOrdered) {
        run.state = ((Decision.Decided<SagaState<Rental>, SagaCall>) decide(event, second, isOrdered)).state();
    }

    private Decision<SagaState<Rental>, SagaCall> decide(Object event, int second, boolean isOrdered) {
        var decider = new SagaDecider<>(SAGA.model(), it -> "R");
        var published = new Execution<Rental>() {
            @Override
            public Instant occurredAt(Instant now) {
                return run.now.plusSeconds(second);
            }
        };
        return decider.decideInTimeOrder(
                        run.state, decider.toInput(event, 1), isOrdered, run.now.plusSeconds(60), published)
                .orElseThrow();
    }

    @Test
    void an_ordered_update_that_was_in_time_counts_although_another_message_is_late() {
        arrive(new Rentals.Quoted("R", 1), 12, false);
        arrive(new Rentals.Extended("R", 9), 9, true);
        run.expire();

        assertThat(run.events).containsExactly(new Hold("R", 9));
    }

    @Test
    void an_ordered_update_follows_its_predecessor_whatever_time_it_states() {
        arrive(new Rentals.Extended("R", 11), 11, true);
        arrive(new Rentals.Extended("R", 9), 9, true);
        run.restart().expire();

        assertThat(run.events).containsExactly(new Hold("R", 3));
        assertThat(run.state.data().days()).isEqualTo(9);
    }

    @Test
    void a_second_cancellation_does_not_move_the_first_behind_a_reply() {
        arrive(new Rentals.Refused("R"), 12, false);
        arrive(new Rentals.Quoted("R", 1), 13, false);
        arrive(new Rentals.Refused("R"), 11, false);
        run.expire();

        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void an_ordered_update_beyond_the_limit_is_rejected_rather_than_applied_before_its_predecessors() {
        for (int i = 0; i < Updates.MOST_KEPT; i++) {
            arrive(new Rentals.Extended("R", 11), 11, true);
        }

        assertThat(decide(new Rentals.Extended("R", 9), 9, true)).isInstanceOf(Decision.Contradiction.class);
    }
}
