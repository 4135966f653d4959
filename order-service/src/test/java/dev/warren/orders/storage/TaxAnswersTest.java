package dev.warren.orders.storage;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.Provider;
import dev.warren.messaging.Decision.Decided;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Changes;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class TaxAnswersTest {

    @Test
    void each_return_has_the_added_tax_that_it_refunded() {
        var rate = ExactRate.parse("0.08875");
        var tax = new OrderLine(OrderLine.Kind.TAX, null, null, 1, usd("26.63"), null, rate, List.of(1));
        var purchase = Fixtures.aPurchaseOf(List.of(Fixtures.goods("BOOK", 3, "USD 100.00"), tax));
        Order order = new Order.Confirmed(purchase, Fixtures.after(4), START, START);
        for (long version = 4; version < 7; version++) {
            var oneBook = new ReturnItems(
                    ORDER,
                    List.of(new Units(1, null, 1)),
                    true,
                    null,
                    null,
                    new ReturnTerms(Provider.STRIPE, true, null),
                    Submission.of("k" + version, version));
            order = ((Decided<Order, Void>) Changes.decide(order, oneBook, START)).state();
        }

        assertThat(TaxAnswers.ofOrder(order).returns())
                .containsExactly(
                        new OfReturn(1, List.of(usd("108.87"), usd("0")), List.of(usd("8.87"))),
                        new OfReturn(2, List.of(usd("108.88"), usd("0")), List.of(usd("8.88"))),
                        new OfReturn(3, List.of(usd("108.88"), usd("0")), List.of(usd("8.88"))));
    }

    private static Money usd(String amount) {
        return Money.parse("USD " + amount);
    }
}
