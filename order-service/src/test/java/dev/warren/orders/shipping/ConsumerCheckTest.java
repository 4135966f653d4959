package dev.warren.orders.shipping;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.ShippedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.Tracking;
import dev.warren.messaging.registry.Instance;
import dev.warren.orders.saga.Approvals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerCheckTest {

    private static final List<ShippedUnits> ITEMS = List.of(new ShippedUnits(1, "TEA", null, 1));

    /** The other services are current. "old" adds an old instance beside the current one. */
    @ParameterizedTest(name = "{0} with {1} {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            partial shipment | stock                | current    | 202
            partial shipment | stock                | old        | 409
            partial shipment | stock                | stopped    | 503
            partial shipment | stock                | no stock   | 202
            partial shipment | loyalty              | old        | 202
            whole shipment   | stock                | old        | 202
            whole shipment   | stock                | stopped    | 202
            whole shipment   | notification-service | old        | 409
            whole shipment   | notification-service | stopped    | 202
            correction       | notification-service | old        | 409
            cancelled unit   | stock                | current    | 202
            cancelled unit   | stock                | old        | 409
            restock          | stock                | old        | 409
            restock          | stock                | stopped    | 503
            return           | stock                | old        | 202
            refunded fee     | stock                | old        | 202
            return           | payment-service      | old        | 409
            return           | payment-service      | stopped    | 503
            return           | payment-service      | unreported | 202
            free return      | payment-service      | old        | 202
            """)
    void a_step_is_refused_if_a_service_would_miss_it(String step, String service, String condition, int status) {
        var approvals = new Approvals("stock", Duration.ofDays(1));
        var check = new ConsumerCheck(() -> instances(service, condition), approvals, null);
        int actual = 202;
        try {
            check.requireConsumers(event(step));
        } catch (ProblemException refused) {
            actual = refused.problem().status();
            assertThat(refused.problem().detail()).startsWith(service);
        }
        assertThat(actual).isEqualTo(status);
    }

    private static List<Instance> instances(String service, String condition) {
        var all = new ArrayList<Instance>();
        for (String name : List.of("stock", "notification-service", "payment-service")) {
            if (!name.equals(service) || condition.equals("current") || condition.equals("old")) {
                all.add(FakeInstances.instance(
                        name,
                        "order.cancelled.v1",
                        "order.fulfilled.v1",
                        "order.shipped.v1",
                        "order.items-returned.v1"));
            }
        }
        switch (condition) {
            case "old" -> all.add(FakeInstances.instance(service, "order.cancelled.v1", "order.fulfilled.v1"));
            case "no stock" -> all.add(FakeInstances.instance(service, "order.approval-requested.v1"));
            case "unreported" -> all.add(FakeInstances.instance(service));
            default -> {}
        }
        return all;
    }

    private static Object event(String step) {
        return switch (step) {
            case "partial shipment" -> shipment(1);
            case "whole shipment" -> shipment(0);
            case "correction" -> new ShipmentCorrected(ORDER, USER, TOTAL, 1, ITEMS, Tracking.NONE, null, null, null);
            case "cancelled unit" -> aReturn("TEA", false, false, TOTAL);
            case "restock" -> aReturn("TEA", true, true, TOTAL);
            case "return" -> aReturn("TEA", true, false, TOTAL);
            case "refunded fee" -> aReturn(null, false, true, TOTAL);
            case "free return" -> aReturn("TEA", true, false, Money.parse("EUR 0"));
            default -> throw new IllegalArgumentException(step);
        };
    }

    private static Object shipment(int open) {
        return new OrderShipped(ORDER, USER, TOTAL, 1, ITEMS, Tracking.NONE, units(open), null, null, null);
    }

    private static Object aReturn(String sku, boolean shipped, boolean restock, Money refund) {
        var items = List.of(new ReturnedUnits(1, sku, 1, shipped, refund));
        return new ItemsReturned(ORDER, USER, TOTAL, 1, items, restock, refund, units(0), null);
    }

    private static StockUnits units(int open) {
        return new StockUnits(1, List.of(new StockUnits.Article("TEA", open, 1)));
    }
}
