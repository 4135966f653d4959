package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.aFreePurchase;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CreditRefusal;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CreditRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.PaymentDeclined;
import dev.warren.orders.saga.OrderInput.PaymentRefunded;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole saga table: every state with every input. */
class SagaTableTest {

    private static final Instant LATER = Fixtures.START.plus(Duration.ofMinutes(3));
    private static final Instant AFTER_EVERY_DEADLINE = Fixtures.START.plus(Duration.ofDays(1));

    @ParameterizedTest(name = "{0} + {1} = {2}")
    @CsvSource(delimiter = '|', textBlock = """
            none                 | place          | PLACED, says OrderPlaced 1
            none                 | cancel         | ignore
            none                 | resend         | ignore
            none                 | deadline       | ignore
            none                 | reserved       | dead-letter
            none                 | refused        | dead-letter
            none                 | released       | dead-letter
            none                 | captured       | dead-letter
            none                 | declined       | dead-letter
            none                 | refunded       | dead-letter
            placed               | place          | ignore
            placed               | cancel         | CANCELLED BY_STAFF awaits RELEASE, says OrderCancelled 2
            placed               | resend         | PLACED, says OrderPlaced 2
            placed               | deadline       | CANCELLED CREDIT_TIMEOUT awaits RELEASE, says OrderCancelled 2
            placed               | early deadline | ignore
            placed               | reserved       | CREDIT_RESERVED, says PaymentRequested 2
            placed               | refused        | CANCELLED INSUFFICIENT_CREDIT awaits NOTHING, says OrderCancelled 2
            placed               | unknown user   | CANCELLED UNKNOWN_USER awaits NOTHING, says OrderCancelled 2
            placed               | other currency | CANCELLED CURRENCY_MISMATCH awaits NOTHING, says OrderCancelled 2
            placed               | released       | ignore
            placed               | captured       | dead-letter
            placed               | declined       | dead-letter
            placed               | refunded       | ignore
            credit reserved      | place          | ignore
            credit reserved      | cancel         | CANCELLED BY_STAFF awaits RELEASE_AND_REFUND, says OrderCancelled 3
            credit reserved      | resend         | CREDIT_RESERVED, says PaymentRequested 3
            credit reserved      | deadline       | CANCELLED PAYMENT_TIMEOUT awaits RELEASE_AND_REFUND, says OrderCancelled 3
            credit reserved      | early deadline | ignore
            credit reserved      | reserved       | ignore
            credit reserved      | refused        | dead-letter
            credit reserved      | released       | ignore
            credit reserved      | captured       | CONFIRMED, says OrderConfirmed 3
            credit reserved      | declined       | CANCELLED PAYMENT_DECLINED awaits RELEASE, says OrderCancelled 3
            credit reserved      | refunded       | ignore
            confirmed            | place          | ignore
            confirmed            | cancel         | CANCELLED BY_STAFF awaits RELEASE_AND_REFUND, says OrderCancelled 4
            confirmed            | resend         | dead-letter
            confirmed            | deadline       | ignore
            confirmed            | reserved       | ignore
            confirmed            | refused        | dead-letter
            confirmed            | released       | ignore
            confirmed            | captured       | ignore
            confirmed            | declined       | dead-letter
            confirmed            | refunded       | ignore
            refused              | place          | ignore
            refused              | cancel         | ignore
            refused              | resend         | dead-letter
            refused              | deadline       | ignore
            refused              | reserved       | ignore
            refused              | refused        | ignore
            refused              | released       | ignore
            refused              | captured       | ignore
            refused              | declined       | ignore
            refused              | refunded       | ignore
            credit timed out     | place          | ignore
            credit timed out     | cancel         | ignore
            credit timed out     | resend         | CANCELLED CREDIT_TIMEOUT awaits RELEASE, says OrderCancelled 3
            credit timed out     | deadline       | ignore
            credit timed out     | reserved       | ignore
            credit timed out     | refused        | ignore
            credit timed out     | released       | CANCELLED CREDIT_TIMEOUT awaits NOTHING
            credit timed out     | captured       | ignore
            credit timed out     | declined       | ignore
            credit timed out     | refunded       | ignore
            payment declined     | place          | ignore
            payment declined     | cancel         | ignore
            payment declined     | resend         | CANCELLED PAYMENT_DECLINED awaits RELEASE, says OrderCancelled 4
            payment declined     | deadline       | ignore
            payment declined     | reserved       | ignore
            payment declined     | refused        | ignore
            payment declined     | released       | CANCELLED PAYMENT_DECLINED awaits NOTHING
            payment declined     | captured       | ignore
            payment declined     | declined       | ignore
            payment declined     | refunded       | ignore
            payment timed out    | place          | ignore
            payment timed out    | cancel         | ignore
            payment timed out    | resend         | CANCELLED PAYMENT_TIMEOUT awaits RELEASE_AND_REFUND, says OrderCancelled 4 and PaymentRequested 5
            payment timed out    | deadline       | ignore
            payment timed out    | reserved       | ignore
            payment timed out    | refused        | ignore
            payment timed out    | released       | CANCELLED PAYMENT_TIMEOUT awaits REFUND
            payment timed out    | captured       | ignore
            payment timed out    | declined       | CANCELLED PAYMENT_TIMEOUT awaits RELEASE
            payment timed out    | refunded       | CANCELLED PAYMENT_TIMEOUT awaits RELEASE
            none                 | own cancel     | ignore
            none                 | fulfill        | ignore
            none                 | place free     | CONFIRMED, says OrderConfirmed 1
            placed               | no window      | CANCELLED BY_CUSTOMER awaits RELEASE, says OrderCancelled 2
            placed               | fulfill        | dead-letter
            credit reserved      | no window      | CANCELLED BY_CUSTOMER awaits RELEASE_AND_REFUND, says OrderCancelled 3
            credit reserved      | fulfill        | dead-letter
            confirmed            | own cancel     | CANCELLED BY_CUSTOMER awaits RELEASE_AND_REFUND, says OrderCancelled 4
            confirmed            | within window  | CANCELLED BY_CUSTOMER awaits RELEASE_AND_REFUND, says OrderCancelled 4
            confirmed            | window ends    | dead-letter
            confirmed            | no window      | dead-letter
            confirmed            | fulfill        | CONFIRMED, says OrderFulfilled 4
            fulfilled            | fulfill        | ignore
            fulfilled            | own cancel     | dead-letter
            fulfilled            | cancel         | dead-letter
            fulfilled            | refund shipped | CANCELLED BY_STAFF awaits RELEASE_AND_REFUND, says OrderCancelled 5
            free                 | own cancel     | CANCELLED BY_CUSTOMER awaits NOTHING, says OrderCancelled 2
            free                 | fulfill        | CONFIRMED, says OrderFulfilled 2
            refused              | no window      | ignore
            refused              | fulfill        | dead-letter
            not refunded yet     | place          | ignore
            not refunded yet     | cancel         | ignore
            not refunded yet     | resend         | CANCELLED BY_CUSTOMER awaits REFUND, says OrderCancelled 5 and PaymentRequested 6
            not refunded yet     | deadline       | ignore
            not refunded yet     | reserved       | ignore
            not refunded yet     | refused        | ignore
            not refunded yet     | released       | ignore
            not refunded yet     | captured       | ignore
            not refunded yet     | declined       | CANCELLED BY_CUSTOMER awaits NOTHING
            not refunded yet     | refunded       | CANCELLED BY_CUSTOMER awaits NOTHING

            awaits stock         | stock grants   | CREDIT_RESERVED, says PaymentRequested 3
            awaits stock         | resend         | PLACED, says ApprovalRequested 3
            awaits stock         | stock refuses  | CANCELLED APPROVAL_REFUSED awaits RELEASE, says OrderCancelled 3
            awaits stock         | deadline       | CANCELLED APPROVAL_TIMEOUT awaits RELEASE, says OrderCancelled 3
            awaits stock         | cancel         | CANCELLED BY_STAFF awaits RELEASE, says OrderCancelled 3
            awaits stock         | no window      | CANCELLED BY_CUSTOMER awaits RELEASE, says OrderCancelled 3
            awaits stock         | place          | ignore
            awaits stock         | early deadline | ignore
            awaits stock         | reserved       | ignore
            awaits stock         | released       | ignore
            awaits stock         | refunded       | ignore
            awaits stock         | refused        | dead-letter
            awaits stock         | captured       | dead-letter
            awaits stock         | declined       | dead-letter
            awaits stock         | fulfill        | dead-letter
            awaits both          | stock grants   | PLACED
            awaits both          | stock refuses  | CANCELLED APPROVAL_REFUSED awaits RELEASE, says OrderCancelled 3
            free, awaits stock   | stock grants   | CONFIRMED, says OrderConfirmed 2
            free, awaits stock   | resend         | PLACED, says ApprovalRequested 2
            free, awaits stock   | stock refuses  | CANCELLED APPROVAL_REFUSED awaits NOTHING, says OrderCancelled 2
            free, awaits stock   | deadline       | CANCELLED APPROVAL_TIMEOUT awaits NOTHING, says OrderCancelled 2
            free, awaits stock   | cancel         | CANCELLED BY_STAFF awaits NOTHING, says OrderCancelled 2
            free, awaits stock   | no window      | CANCELLED BY_CUSTOMER awaits NOTHING, says OrderCancelled 2
            none                 | stock grants   | dead-letter
            none                 | stock refuses  | dead-letter
            placed               | stock grants   | ignore
            placed               | stock refuses  | ignore
            awaits fraud         | stock grants   | ignore
            awaits fraud         | stock refuses  | ignore
            credit reserved      | stock grants   | ignore
            credit reserved      | stock refuses  | ignore
            confirmed            | stock grants   | ignore
            confirmed            | stock refuses  | ignore
            refused              | stock grants   | ignore
            refused              | stock refuses  | ignore

            none                 | ship           | ignore
            none                 | return         | ignore
            placed               | ship           | dead-letter
            placed               | correct        | dead-letter
            placed               | return         | dead-letter
            awaits stock         | ship           | dead-letter
            awaits stock         | return         | dead-letter
            credit reserved      | ship           | dead-letter
            credit reserved      | return         | dead-letter
            confirmed            | ship           | CONFIRMED, says OrderShipped 4 and OrderFulfilled 5
            confirmed            | correct        | dead-letter
            confirmed            | return         | CONFIRMED, says ItemsReturned 4
            free                 | ship           | CONFIRMED, says OrderShipped 2 and OrderFulfilled 3
            partly shipped       | ship           | CONFIRMED, says OrderShipped 6 and OrderFulfilled 7
            partly shipped       | fulfill        | dead-letter
            partly shipped       | fulfill as read | CONFIRMED, says OrderFulfilled 6
            partly shipped       | correct        | CONFIRMED, says ShipmentCorrected 6
            partly shipped       | own cancel     | dead-letter
            partly shipped       | cancel         | dead-letter
            partly shipped       | refund shipped | CANCELLED BY_STAFF awaits RELEASE_AND_REFUND, says OrderCancelled 6
            fulfilled            | ship           | dead-letter
            fulfilled            | return         | CONFIRMED, says ItemsReturned 5
            not refunded yet     | ship           | dead-letter
            not refunded yet     | return         | dead-letter
            """)
    void the_table(String state, String input, String outcome) {
        Instant now = input.equals("deadline") ? AFTER_EVERY_DEADLINE : LATER;
        Decision<Order, Void> decision = Story.of(new OrderSaga(Fixtures.DEADLINES))
                .givenState(state(state))
                .at(now)
                .when(input(input, state(state)))
                .decision();
        assertThat(outcome(decision)).isEqualTo(outcome);
    }

    private static Order state(String name) {
        return switch (name) {
            case "none" -> null;
            case "placed" -> Fixtures.anOrderAwaitingCredit();
            case "awaits stock" -> Fixtures.anOrderAwaitingApproval(Fixtures.aPurchase(), "stock");
            case "awaits fraud" -> Fixtures.anOrderAwaitingApproval(Fixtures.aPurchase(), "fraud");
            case "awaits both" -> Fixtures.anOrderAwaitingApproval(Fixtures.aPurchase(), "fraud", "stock");
            case "free, awaits stock" -> Fixtures.anOrderAwaitingApproval(aFreePurchase(), "stock");
            case "credit reserved" -> Fixtures.anOrderAwaitingPayment();
            case "confirmed" -> Fixtures.aConfirmedOrder();
            case "fulfilled" -> new Order.Confirmed(Fixtures.aPurchase(), Fixtures.after(4), Fixtures.START, LATER);
            case "partly shipped" -> Fixtures.aPartlyShippedOrder();
            case "free" -> new Order.Confirmed(aFreePurchase(), Fixtures.after(1));
            case "refused" -> Fixtures.aRefusedOrder();
            case "credit timed out" -> Fixtures.anOrderWithoutAnAnswerAboutCredit();
            case "payment declined" -> Fixtures.aDeclinedOrder();
            case "payment timed out" -> Fixtures.anOrderWithoutAnAnswerAboutPayment();
            case "not refunded yet" -> Fixtures.aCancelledOrderWithoutItsRefund();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static OrderInput input(String name, Order state) {
        long version = state == null ? 0 : state.progress().sequence();
        return switch (name) {
            case "place" -> new PlaceOrder(Fixtures.aPurchase());
            case "cancel" -> new CancelOrder(ORDER);
            case "refund shipped" -> new CancelOrder(ORDER, true, false, Submission.PLAIN);
            case "place free" -> new PlaceOrder(aFreePurchase());
            case "own cancel" -> new OrderInput.CancelOwnOrder(ORDER, Duration.ofDays(1));
            case "no window" -> new OrderInput.CancelOwnOrder(ORDER, Duration.ZERO);
            // The order was confirmed one minute before LATER.
            case "within window" -> new OrderInput.CancelOwnOrder(ORDER, Duration.ofSeconds(61));
            case "window ends" -> new OrderInput.CancelOwnOrder(ORDER, Duration.ofSeconds(60));
            case "stock grants" -> new OrderInput.ApprovalGranted(ORDER, "stock");
            case "stock refuses" -> new OrderInput.ApprovalRefused(ORDER, "stock", "out-of-stock");
            case "fulfill" -> new OrderInput.FulfillOrder(ORDER);
            case "fulfill as read" -> new OrderInput.FulfillOrder(ORDER, Submission.of(null, version));
            case "ship" -> new OrderInput.Ship(ORDER, null, Tracking.NONE, Submission.of(null, version));
            case "correct" -> new OrderInput.CorrectShipment(ORDER, 1, new Tracking("DHL", null, null));
            case "return" -> {
                var unit = List.of(new OrderInput.Units(1, null, 1));
                yield new OrderInput.ReturnItems(
                        ORDER,
                        unit,
                        true,
                        null,
                        null,
                        new ReturnTerms(Provider.SIMULATED, true, null),
                        Submission.of("key", version));
            }
            case "resend" -> new ResendRequest(ORDER);
            case "deadline", "early deadline" -> new DeadlinePassed(ORDER);
            case "reserved" -> new CreditReserved(ORDER, Fixtures.USER, Fixtures.TOTAL);
            case "refused" -> new CreditRefused(ORDER, Fixtures.USER, CreditRefusal.INSUFFICIENT_CREDIT);
            case "unknown user" -> new CreditRefused(ORDER, Fixtures.USER, CreditRefusal.UNKNOWN_USER);
            case "other currency" -> new CreditRefused(ORDER, Fixtures.USER, CreditRefusal.CURRENCY_MISMATCH);
            case "released" -> new CreditReleased(ORDER, Fixtures.USER, Fixtures.TOTAL);
            case "captured" -> new PaymentCaptured(ORDER, Fixtures.USER, Fixtures.TOTAL);
            case "declined" -> new PaymentDeclined(ORDER, Fixtures.USER, Fixtures.TOTAL);
            case "refunded" -> new PaymentRefunded(ORDER, Fixtures.USER, Fixtures.TOTAL);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static String outcome(Decision<Order, Void> decision) {
        return switch (decision) {
            case Ignored<Order, Void> it -> "ignore";
            case Contradiction<Order, Void> it -> "dead-letter";
            case Decided<Order, Void> it -> describe(it.state()) + said(it.published());
        };
    }

    private static String describe(Order order) {
        return order instanceof Cancelled it
                ? "CANCELLED %s awaits %s".formatted(it.reason(), it.outstanding())
                : order.status().name();
    }

    private static String said(List<PublishedEvent> said) {
        return said.stream()
                .map(it -> it.event().getClass().getSimpleName() + " " + it.sequence())
                .reduce((one, other) -> one + " and " + other)
                .map(events -> ", says " + events)
                .orElse("");
    }
}
