package dev.warren.edge.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.warren.Warren;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserEvent;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserUpdated;
import org.junit.jupiter.api.Test;

class ServiceDescriptionTest {

    @Test
    void a_class_stands_for_all_its_versions_and_a_sealed_type_for_all_its_events() {
        var service = new ServiceDescription(() -> Warren.service("a").consumes(OrderPlaced.class, PaymentStep.class));

        assertThat(service.participant().consumes())
                .contains("order.placed.v1", "order.placed.v2", "payment.settling.v1", "payment.disputed.v1")
                .doesNotContain("order.confirmed.v1", "payment.captured.v1");
    }

    @Test
    void the_published_events_decide_the_exchange_and_the_requests() {
        var service = new ServiceDescription(() -> Warren.service("accounts").publishes(UserEvent.class));

        assertThat(service.participant().exchange()).isEqualTo("user.events");
        assertThat(service.participant().answers())
                .containsOnly("user.lookup.v1", "user.search.v1", "user.address-store.v1", "user.address-lookup.v1");
    }

    @Test
    void only_a_service_that_erases_treats_events_as_personal() {
        var erasing = new ServiceDescription(() -> Warren.service("a").erasesSubjectOn(UserErased.class));
        var other = new ServiceDescription(() -> Warren.service("a"));

        assertThat(erasing.contract().privacy().endsWith("user.erased.v1")).isTrue();
        assertThat(erasing.contract().privacy().isImpersonal("user.registered.v1"))
                .isFalse();
        assertThat(other.contract().privacy().erasedBy()).isEmpty();
    }

    @Test
    void what_the_shop_cannot_run_is_refused() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> new ServiceDescription(() -> Warren.service("a").consumes(String.class)))
                .withMessageContaining("java.lang.String is not an event of the shop");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new ServiceDescription(() -> Warren.service("a").publishes(UserEvent.class, OrderEvent.class)))
                .withMessageContaining("[order, user]");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> new ServiceDescription(() -> Warren.service("a").erasesSubjectOn(UserUpdated.class)))
                .withMessageContaining("only UserErased");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServiceDescription(
                        () -> Warren.service("a").erasesSubjectOn(UserErased.class, OrderPlaced.class)))
                .withMessageContaining("[user.registered.v1, user.updated.v1]");
    }
}
