package dev.warren.orders.storage;

import static dev.warren.orders.Fixtures.ORDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.TaxAmount;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.requests.RequestException;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class TaxAnswersIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    @Test
    void an_order_has_its_taxes_and_its_returns_by_rate_and_an_unknown_one_is_left_out() throws SQLException {
        Order shipped = Fixtures.aPartlyShippedOrder();
        var teaAndShipping = new History.Return(
                2,
                5,
                Fixtures.START,
                List.of(
                        new ReturnedUnits(1, "TEA", 1, true, eur("9.67")),
                        new ReturnedUnits(2, null, 1, false, eur("4.90"))),
                false,
                eur("14.57"),
                null,
                new History.Request("another-key", new UUID(0, 3)),
                null);
        Order order = shipped.with(shipped.progress().with(shipped.history().with(teaAndShipping)));
        try (var connection = DATABASE.getConnection()) {
            OrderRows.TABLE.save(connection, List.of(new Change<>(null, order)));
        }

        var found = new TaxAnswers(new Orders(DATABASE)).of(new OrderTaxes(List.of(ORDER.value(), UUID.randomUUID())));

        assertThat(found.orders())
                .containsExactly(new OfOrder(
                        ORDER.value(),
                        "cart-1042",
                        "DE",
                        List.of(new TaxAmount(ExactRate.parse("0.19"), eur("24.37"), eur("4.63"), eur("29.00"))),
                        List.of(
                                new OfReturn(1, List.of(eur("9.66"), eur("0")), List.of(eur("1.54"))),
                                new OfReturn(2, List.of(eur("9.67"), eur("4.90")), List.of(eur("1.55"))))));
    }

    @Test
    void a_page_ends_early_after_large_orders_and_the_answer_still_has_them_all() throws SQLException {
        DATABASE.executeAsOwner("""
                insert into orders (id, user_id, total_minor, status, items, currency, payment_method, placed_at,
                    sequence, updated_at)
                select lpad(to_hex(n), 32, '0')::uuid, lpad('1', 32, '0')::uuid, 100, 'CONFIRMED',
                    rpad('[{"sku":"TEA","quantity":1,"unitPrice":{"amount":"1.00","currency":"EUR"}}]', 600000),
                    'EUR', 'pm_card_visa', now(), 3, now()
                from generate_series(1, 4) n""");
        List<UUID> ids = LongStream.of(4, 3, 2, 1).mapToObj(n -> new UUID(0, n)).toList();
        var orders = new Orders(DATABASE);
        var own = OrderFilter.ALL.ofUsers(List.of(new UUID(0, 1)));

        var first = orders.page(own, Optional.empty(), 200);
        var second = orders.page(own, Optional.of(ids.get(1)), 200);

        assertThat(first.map(it -> it.id().value()).items()).isEqualTo(ids.subList(0, 2));
        assertThat(first.nextCursor()).isNotNull();
        assertThat(second.map(it -> it.id().value()).items()).isEqualTo(ids.subList(2, 4));
        assertThat(second.nextCursor()).isNull();
        assertThat(new TaxAnswers(orders).of(new OrderTaxes(ids)).orders())
                .map(OfOrder::orderId)
                .isEqualTo(ids);
    }

    @Test
    void a_reply_with_too_many_rates_is_refused_and_one_for_fewer_orders_is_not() throws SQLException {
        String items = IntStream.rangeClosed(1, 100)
                .mapToObj(rate -> """
                        {"sku":"TEA","quantity":1,"unitPrice":{"amount":"1.00","currency":"EUR"},"taxRate":"%s"}""".formatted(BigDecimal.valueOf(rate, 4)))
                .collect(Collectors.joining(",", "[", "]"));
        DATABASE.executeAsOwner("""
                insert into orders (id, user_id, total_minor, status, items, currency, payment_method, placed_at,
                    sequence, updated_at)
                select lpad(to_hex(n), 32, '0')::uuid, lpad('1', 32, '0')::uuid, 10000, 'CONFIRMED', '%s', 'EUR',
                    'pm_card_visa', now(), 3, now()
                from generate_series(1, 100) n""".formatted(items));
        List<UUID> ids =
                LongStream.rangeClosed(1, 100).mapToObj(n -> new UUID(0, n)).toList();
        var answers = new TaxAnswers(new Orders(DATABASE));

        assertThatThrownBy(() -> answers.of(new OrderTaxes(ids)))
                .isInstanceOf(RequestException.class)
                .hasMessageStartingWith("BAD_REQUEST")
                .hasMessageEndingWith("Ask for fewer orders");
        assertThat(answers.of(new OrderTaxes(ids.subList(0, 50))).orders()).hasSize(50);
    }

    private static Money eur(String amount) {
        return Money.parse("EUR " + amount);
    }
}
