package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.saga;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Refund;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChildSagasTest {

    @Test
    void a_compensation_that_only_cancels_the_child_is_reported() {
        var parent = saga("order")
                .step(
                        "pay",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), ""))
                                .compensate(Refund.class, it -> new Refund(it.id())));
        var child = startedBy("billing", Charge.class).cancelsOn(Refund.class);

        assertThat(ChildSagas.warnings(List.of(parent.model(), child.model())))
                .singleElement()
                .asString()
                .startsWith("Step pay of saga order starts saga billing");
        assertThat(ChildSagas.warnings(List.of(
                        parent.model(),
                        child.model(),
                        startedBy("refund", Refund.class).model())))
                .isEmpty();
    }

    private static SagaDefinition<Orders.Order> startedBy(String name, Class<?> event) {
        return saga(name).startsOn(event, it -> ORDER).sleep("work", Duration.ofHours(1));
    }
}
