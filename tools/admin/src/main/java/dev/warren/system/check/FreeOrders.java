package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Violation.Findings;
import java.util.stream.Stream;

/** Checks that user-service and payment-service leave a free order alone: I20. {@link SagaTable} has its own events. */
final class FreeOrders {

    private FreeOrders() {}

    static void withoutMoney(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            if (order.isFree()) {
                Stream.concat(facts.creditOf(order.id()), facts.paymentOf(order.id()).stream())
                        .forEach(it -> found.add("free order", order.id(), "no credit or payment event", it.kind()));
            }
        }
        for (Payment payment : facts.evidence.books().payments()) {
            Order order = facts.orders.get(payment.orderId());
            if (order != null && order.isFree()) {
                found.add("payment of free order", order.id(), "none", payment.status());
            }
        }
    }
}
