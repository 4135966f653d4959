package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.saga;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Refund;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ChildSagasTest {

    private static final SagaDefinition<Orders.Order> CHILD =
            startedBy("billing", Charge.class).cancelsOn(Refund.class);

    @Test
    void a_compensation_that_only_cancels_the_child_is_refused() {
        var parent = parent(s -> s.compensate(Refund.class, it -> new Refund(it.id())));

        assertThatThrownBy(service(parent)::start).hasMessageStartingWith("Step pay of saga order starts saga billing");
        assertThatThrownBy(service(parent).saga(startedBy("refund", Refund.class))::start)
                .hasMessageContaining("database");
        assertThatThrownBy(service(parent).on(Refund.class, (it, transaction) -> {})::start)
                .hasMessageContaining("database");
    }

    @Test
    void a_step_that_starts_a_child_must_state_that_it_has_no_compensation() {
        assertThatThrownBy(service(parent(s -> {}))::start).hasMessageContaining(".noCompensation()");
        assertThatThrownBy(service(parent(StepBuilder::noCompensation))::start).hasMessageContaining("database");
    }

    private static WarrenBuilder service(SagaDefinition<Orders.Order> parent) {
        return Warren.service("shop").saga(parent).saga(CHILD);
    }

    private static SagaDefinition<Orders.Order> parent(Consumer<StepBuilder<Orders.Order>> compensation) {
        return saga("order")
                .step("pay", s -> compensation.accept(s.publish(Charge.class, it -> new Charge(it.id(), ""))));
    }

    private static SagaDefinition<Orders.Order> startedBy(String name, Class<?> event) {
        return saga(name).startsOn(event, it -> ORDER).sleep("work", Duration.ofHours(1));
    }
}
