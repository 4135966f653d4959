package dev.warren;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;

/** A saga that passes the check of its events fails later, because these services have no database. */
class SagaKeysTest {

    record AccountId(UUID value) {}

    record Order(UUID id, List<String> items) {
        Order {
            items = List.copyOf(items);
        }
    }

    record Purchase(long customerId, long orderId) {}

    record Account(AccountId id, String tenant) {}

    record Sale(String tenant, String number) {}

    @Event("shop.voided.v1")
    record Voided(String number) {}

    record Checkout(UUID id, UUID customerId) {}

    record Delivery(UUID orderId, String address) {
        Delivery {
            if (!address.contains(" ")) {
                throw new IllegalArgumentException("An address needs a street and a number");
            }
        }
    }

    @Event("shop.checked-out.v1")
    record CheckedOut(UUID orderId) {}

    @Event("shop.rated.v1")
    record Rated(UUID purchaseId, UUID customerId) {}

    @Event("shop.paid.v1")
    record Paid(UUID paymentId, UUID orderId) {}

    @Event("shop.billed.v1")
    record Billed(long invoiceId, long orderId) {}

    @Event("shop.shipped.v1")
    record Shipped(UUID orderId, UUID parcelId) {}

    @Event("shop.replaced.v1")
    record Replaced(UUID originalOrder, UUID order) {}

    @Event("shop.closed.v1")
    record Closed(UUID account) {}

    @Event("shop.frozen.v1")
    record Frozen(AccountId account) {}

    private static final SagaDefinition<Order> ORDER = sleeping(Order.class, Order::id);

    @Test
    void an_event_with_the_key_in_a_later_field_is_refused_for_each_use() {
        for (SagaDefinition<Order> saga : List.of(
                ORDER.step("pay", s -> s.completesOn(Paid.class).noTimeout()),
                ORDER.cancelsOn(Paid.class),
                ORDER.updatesOn(Paid.class, (order, paid) -> order))) {
            assertThatStart(saga).hasMessageContaining("correlate(Paid.class, Paid::orderId)");
            assertThatStart(saga.correlate(Paid.class, Paid::orderId)).hasMessageContaining("database");
        }
        assertThatStart(sleeping(Purchase.class, Purchase::orderId).cancelsOn(Billed.class))
                .hasMessageContaining("correlate(Billed.class, Billed::orderId)");
    }

    @Test
    void the_key_is_also_known_by_the_subject_of_the_sagas_own_events() {
        var saga = sleeping(Checkout.class, Checkout::id).onSuccess(CheckedOut.class, it -> new CheckedOut(it.id()));

        assertThatStart(saga.cancelsOn(Paid.class)).hasMessageContaining("correlate(Paid.class, Paid::orderId)");
        assertThatStart(saga.cancelsOn(Shipped.class).cancelsOn(Rated.class)).hasMessageContaining("database");
    }

    @Test
    void events_are_checked_even_if_the_data_refuses_made_up_values() {
        var saga = sleeping(Delivery.class, Delivery::orderId);

        assertThatStart(saga.cancelsOn(Paid.class)).hasMessageContaining("correlate(Paid.class, Paid::orderId)");
        assertThatStart(saga.cancelsOn(Shipped.class)).hasMessageContaining("database");
    }

    @Test
    void a_subject_that_never_has_the_text_of_the_key_is_refused() {
        assertThatStart(sleeping(Account.class, Account::id).cancelsOn(Closed.class))
                .hasMessageContaining("correlate(Closed.class");
        assertThatStart(sleeping(Account.class, it -> it.id().value()).cancelsOn(Frozen.class))
                .hasMessageContaining("correlate(Frozen.class");
        assertThatStart(sleeping(
                                Account.class, it -> it.tenant() + "/" + it.id().value())
                        .cancelsOn(Closed.class))
                .hasMessageContaining("correlate(Closed.class");
    }

    @Test
    void a_subject_that_is_only_a_part_of_the_key_is_refused() {
        assertThatStart(sleeping(Sale.class, it -> it.tenant() + "/" + it.number())
                        .cancelsOn(Voided.class))
                .hasMessageContaining("correlate(Voided.class");
    }

    @Test
    void a_first_field_that_is_the_key_needs_no_correlation() {
        assertThatStart(ORDER.cancelsOn(Shipped.class).cancelsOn(Replaced.class))
                .hasMessageContaining("database");
        assertThatStart(sleeping(Account.class, Account::id).cancelsOn(Frozen.class))
                .hasMessageContaining("database");
        assertThatStart(sleeping(Account.class, it -> it.id().value()).cancelsOn(Closed.class))
                .hasMessageContaining("database");
    }

    private static <T> SagaDefinition<T> sleeping(Class<T> data, Function<T, ?> key) {
        return SagaDefinition.of("process", data, key).sleep("wait", Duration.ofHours(1));
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertThatStart(SagaDefinition<?> saga) {
        return assertThatThrownBy(() -> Warren.service("shop").saga(saga).start());
    }
}
