package dev.warren.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.messaging.Decision;
import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LostCallsTest {

    record Order(String id) {}

    private static final Instant NOW = Instant.EPOCH;

    @Test
    void a_compensation_that_crashes_every_process_is_parked_and_cannot_be_skipped() {
        var saga = SagaDefinition.of("order", Order.class, Order::id)
                .step(
                        "pay",
                        s -> s.compensate(Effect.<Order>named("refund"), it -> it)
                                .timeout(Duration.ofDays(7))
                                .compensationRetries(Retries.NONE))
                .sleep("wait", Duration.ofDays(1));
        var decider = new SagaDecider<>(saga.model(), it -> "1");
        var state = after(decider.decide(null, saga.start(new Order("1")), NOW));
        state = after(decider.decide(state, new SagaInput.Cancel("1", "returned"), NOW));
        for (int i = 0; i < 3; i++) {
            state = after(decider.changeStep(state, "1", "pay", NOW, new Execution<>() {}, Transition::lost));
            state = after(decider.decide(state, new SagaInput.Resume("1"), NOW));
        }

        state = after(decider.changeStep(state, "1", "pay", NOW, new Execution<>() {}, Transition::lost));

        assertThat(state.status()).isEqualTo(SagaStatus.PARKED);
        assertThat(decider.decide(state, new SagaInput.Skip("1", "pay"), NOW).toString())
                .contains("because it is being compensated");
    }

    private static SagaState<Order> after(Decision<SagaState<Order>, SagaCall> decision) {
        return ((Decision.Decided<SagaState<Order>, SagaCall>) decision).state();
    }
}
