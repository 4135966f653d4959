package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.goods;
import static dev.warren.orders.saga.DrivenOrder.line;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** No request does more than its sender can have meant. The order has a book of 90 and two samples of 5. */
class ChangesTest {

    private static final Tracking DHL = new Tracking("DHL", null, null);
    private static final UUID ADDRESS = new UUID(0, 7);
    private static final Duration DAY = Duration.ofDays(1);
    private static final ReturnTerms OPERATOR = new ReturnTerms(Provider.STRIPE, true, null);
    private static final ReturnTerms SUPPORT = new ReturnTerms(Provider.STRIPE, false, null);

    private final DrivenOrder order = anOrder();

    @Test
    void every_change_obeys_a_version_in_either_form() {
        order.ship(line(1, 1));

        assertThat(everyChange(Submission.of("new", 3L)))
                .hasSize(Change.class.getPermittedSubclasses().length)
                .allSatisfy(it -> assertThat(order.submit(it)).startsWith("ORDER_CHANGED: "));
        assertThat(everyChange(new Submission("new", new ExpectedVersion(null, Set.of(3L)), null)))
                .allSatisfy(it -> assertThat(order.submit(it)).startsWith("PRECONDITION_FAILED: "));
    }

    @Test
    void the_retry_of_a_change_that_sets_a_state_succeeds_with_its_old_version() {
        for (Change change : List.of(
                new ChangeAddress(ORDER, ADDRESS, Submission.of(null, 3L)),
                new CancelOrder(ORDER, false, false, Submission.of(null, 4L)))) {
            order.submit(change);
            assertThat(order.submit(change)).isEqualTo("ignored");
        }
        assertThat(order.published).hasSize(2);
    }

    @Test
    void a_shipment_needs_a_version_once_the_order_has_changed() {
        DrivenOrder moved = anOrder();
        moved.submit(new ChangeAddress(ORDER, ADDRESS));
        order.takeBack(false, true, line(2, 1));

        for (DrivenOrder changed : List.of(moved, order)) {
            assertThat(changed.submit(new FulfillOrder(ORDER))).startsWith("VERSION_REQUIRED: ");
            assertThat(changed.submit(new Ship(ORDER, null, DHL, Submission.of("a", null))))
                    .startsWith("VERSION_REQUIRED: ");
            assertThat(changed.submit(new FulfillOrder(ORDER, Submission.of(null, 4L))))
                    .isEqualTo("OrderFulfilled");
        }
    }

    @Test
    void a_parcel_needs_a_version_once_a_colleague_has_shipped_a_part() {
        order.ship(line(1, 1));

        assertThat(order.submit(new Ship(ORDER, null, DHL, Submission.PLAIN))).startsWith("VERSION_REQUIRED: ");
        assertThat(order.submit(new FulfillOrder(ORDER, Submission.of("b", null))))
                .startsWith("VERSION_REQUIRED: ");
    }

    @Test
    void only_the_first_packer_is_told_to_hand_over_without_a_body() {
        List<Submission> packers = List.of(Submission.of("anna", 3L), Submission.of("ben", null), Submission.PLAIN);
        for (Submission first : packers) {
            DrivenOrder packed = anOrder();
            packed.submit(new FulfillOrder(ORDER, first));

            for (Submission next : packers) {
                assertThat(packed.submit(new FulfillOrder(ORDER, next)))
                        .matches(next.equals(first) ? "ignored" : "(CONFLICT|ORDER_CHANGED): .*");
            }
        }
        order.submit(new Ship(ORDER, null, DHL, Submission.PLAIN));
        assertThat(order.submit(new FulfillOrder(ORDER))).contains("already fulfilled");
    }

    @Test
    void a_fulfillment_of_the_previous_release_can_be_repeated_with_its_key() {
        var earlier = new DrivenOrder(
                new Order.Confirmed(Fixtures.aPurchase(), Fixtures.after(4), Fixtures.START, Fixtures.START));

        assertThat(earlier.submit(new FulfillOrder(ORDER, Submission.of("anna", null))))
                .isEqualTo("ignored");
        assertThat(earlier.submit(new FulfillOrder(ORDER))).isEqualTo("ignored");
    }

    @Test
    void a_cancellation_refunds_a_shipped_unit_only_if_it_has_come_back_or_an_operator_says_so() {
        order.ship(line(1, 1));
        var kept = new DrivenOrder(order.state);

        assertThat(order.submit(new CancelOrder(ORDER, false, true, Submission.PLAIN)))
                .startsWith("UNITS_SHIPPED: ")
                .contains("/returns with \"shipped\": false", "refundShipped");
        order.takeBack(true, true, line(1, 1));
        assertThat(order.submit(new CancelOrder(ORDER))).isEqualTo("OrderCancelled");
        assertThat(kept.submit(new CancelOrder(ORDER, true, false, Submission.PLAIN)))
                .isEqualTo("OrderCancelled");
    }

    @Test
    void a_cancellation_refunds_what_a_return_has_withheld_only_if_an_operator_says_so() {
        order.submit(openUnits("EUR 60.00", OPERATOR, line(1, 1)));

        assertThat(order.submit(new CancelOwnOrder(ORDER, DAY))).startsWith("CONFLICT: ");
        assertThat(order.submit(new CancelOrder(ORDER, true, false, Submission.PLAIN)))
                .startsWith("REFUND_WITHHELD: ")
                .contains("EUR 30.00");
        assertThat(new DrivenOrder(order.state).submit(openUnits(null, SUPPORT, line(2, 2))))
                .as("the remedy")
                .startsWith("ItemsReturned");
        assertThat(order.submit(new CancelOrder(ORDER, false, true, Submission.PLAIN)))
                .isEqualTo("OrderCancelled");
    }

    @Test
    void a_return_states_its_refund_once_money_has_gone_back_without_units() {
        var afterGoodwill = new ReturnTerms(Provider.STRIPE, true, Money.parse("EUR 1.00"));

        assertThat(order.submit(openUnits(null, afterGoodwill, line(1, 1)))).startsWith("REFUND_REQUIRED: ");
        assertThat(List.of("EUR 90.01", "EUR -1.00", "USD 1.00"))
                .allSatisfy(it -> assertThat(order.submit(openUnits(it, afterGoodwill, line(1, 1))))
                        .startsWith("INVALID_VALUE: refund "));
        ReturnItems exchange = openUnits("EUR 0", afterGoodwill, line(1, 1));
        order.submit(exchange);

        assertThat(order.last(ItemsReturned.class))
                .extracting(ItemsReturned::refund, ItemsReturned::unassigned)
                .containsExactly(Money.parse("EUR 0"), Money.parse("EUR 1.00"));
        assertThat(order.submit(exchange)).isEqualTo("ignored");
        assertThat(order.submit(
                        new ReturnItems(ORDER, exchange.items(), true, false, null, OPERATOR, exchange.submission())))
                .startsWith("IDEMPOTENCY_KEY_REUSED: ");
    }

    @Test
    void support_cancels_only_open_units_of_goods_at_their_worth() {
        var taxed = DrivenOrder.confirmed(Fixtures.TAXED_LINES);
        taxed.ship(line(2, 1));

        assertThat(List.of(
                        taxed.aReturn(null, true, line(2, 1)),
                        taxed.aReturn(false, true, line(1, 1), line(3, 1)),
                        new ReturnItems(
                                ORDER,
                                List.of(line(1, 1)),
                                true,
                                false,
                                Money.parse("USD 0"),
                                SUPPORT,
                                Submission.of("a", 4L))))
                .allSatisfy(it -> assertThat(taxed.submit(it.with(SUPPORT))).startsWith("FORBIDDEN: "));
        assertThat(taxed.submit(taxed.aReturn(false, true, line(1, 1)).with(SUPPORT)))
                .isEqualTo("ItemsReturned");
    }

    @Test
    void the_history_names_the_author_of_each_change() {
        order.submit(new ChangeAddress(ORDER, ADDRESS, Submission.PLAIN.by("sam")));
        order.submit(new Ship(
                ORDER,
                List.of(line(1, 1)),
                Tracking.NONE,
                Submission.of("a", 4L).by("anna")));
        order.submit(new CorrectShipment(ORDER, 1, DHL, Submission.PLAIN.by("ben")));
        order.submit(new FulfillOrder(ORDER, Submission.of(null, 6L).by("kim")));

        assertThat(order.published)
                .map(it -> order.state.history().authorOf(it.sequence()))
                .containsExactly("sam", "anna", "ben", "kim");
    }

    private static DrivenOrder anOrder() {
        return DrivenOrder.confirmed(List.of(goods("BOOK", 1, "EUR 90.00"), goods("SAMPLE", 2, "EUR 5.00")));
    }

    private ReturnItems openUnits(@Nullable String refund, ReturnTerms terms, Units units) {
        var submission = Submission.of("key-" + order.version(), order.version());
        return new ReturnItems(
                ORDER, List.of(units), true, false, refund == null ? null : Money.parse(refund), terms, submission);
    }

    private static List<Change> everyChange(Submission submission) {
        return List.of(
                new CancelOrder(ORDER, true, true, submission),
                new CancelOwnOrder(ORDER, DAY, submission),
                new FulfillOrder(ORDER, submission),
                new Ship(ORDER, null, DHL, submission),
                new CorrectShipment(ORDER, 1, DHL, submission),
                new ReturnItems(ORDER, List.of(line(1, 1)), true, true, null, OPERATOR, submission),
                new ChangeAddress(ORDER, ADDRESS, submission));
    }
}
