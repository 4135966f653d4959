package dev.warren.orders.saga;

import static dev.warren.orders.saga.OrderStatus.CANCELLED;
import static dev.warren.orders.saga.OrderStatus.CONFIRMED;
import static dev.warren.orders.saga.OrderStatus.CREDIT_RESERVED;
import static dev.warren.orders.saga.OrderStatus.PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CreditRefusal;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CreditRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.PaymentDeclined;
import dev.warren.orders.saga.OrderInput.PaymentRefunded;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Whatever comes, however often and in whatever order. */
class AnyInterleavingTest {

    /** To itself: the order is amended, or an answer to a cancellation is noted. */
    private static final Map<OrderStatus, Set<OrderStatus>> TABLE = Map.of(
            PLACED, Set.of(PLACED, CREDIT_RESERVED, CANCELLED),
            CREDIT_RESERVED, Set.of(CREDIT_RESERVED, CONFIRMED, CANCELLED),
            CONFIRMED, Set.of(CONFIRMED, CANCELLED),
            CANCELLED, Set.of(CANCELLED));

    /** Also what no healthy neighbour would say. */
    @Property
    void any_inputs_at_all_lead_along_the_table_and_number_its_events_without_a_gap(
            @ForAll("inputs") List<OrderInput> inputs, @ForAll("minutes") List<Integer> pauses) {
        var saga = new OrderSaga(Fixtures.DEADLINES);
        var states = new ArrayList<Order>();
        var said = new ArrayList<PublishedEvent>();
        var now = Fixtures.START;
        for (int i = 0; i < inputs.size(); i++) {
            now = now.plus(Duration.ofMinutes(pauses.get(i % pauses.size())));
            Order before = states.isEmpty() ? null : states.getLast();
            Decision<Order, Void> decision = saga.decide(before, inputs.get(i), now);
            assertThat(saga.decide(before, inputs.get(i), now)).as("pure").isEqualTo(decision);
            if (decision instanceof Decided<Order, Void> decided) {
                states.add(decided.state());
                said.addAll(decided.published());
            }
        }
        isOnTheTable(states);
        isGapless(said);
    }

    private static void isOnTheTable(List<Order> states) {
        for (int i = 1; i < states.size(); i++) {
            assertThat(states.get(i)).isNotEqualTo(states.get(i - 1));
            assertThat(states.get(i).status()).isIn(TABLE.get(states.get(i - 1).status()));
            assertThat(states.get(i - 1).status() == CANCELLED
                            && states.get(i - 1).isSettled()
                            && !states.get(i).isSettled())
                    .as("unsettled again")
                    .isFalse();
        }
    }

    private static void isGapless(List<PublishedEvent> said) {
        assertThat(said.stream().map(PublishedEvent::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, said.size()).boxed().toList());
    }

    @Provide
    Arbitrary<List<OrderInput>> inputs() {
        var order = Fixtures.ORDER;
        var unit = List.of(new OrderInput.Units(1, null, 1));
        return Arbitraries.of(
                        new CancelOrder(order),
                        new DeadlinePassed(order),
                        new OrderInput.ChangeAddress(order, Fixtures.ADDRESS),
                        new OrderInput.Ship(order, unit, Tracking.NONE, Submission.of("key", null)),
                        new OrderInput.Ship(order, null, Tracking.NONE, Submission.PLAIN),
                        new OrderInput.CorrectShipment(order, 1, new Tracking("DHL", null, null)),
                        new OrderInput.ReturnItems(
                                order,
                                unit,
                                true,
                                false,
                                null,
                                new ReturnTerms(Provider.SIMULATED, true, null),
                                Submission.of("key", 4L)),
                        new CreditReserved(order, Fixtures.USER, Fixtures.TOTAL),
                        new CreditReserved(order, Fixtures.USER, Fixtures.TOTAL),
                        new CreditRefused(order, Fixtures.USER, CreditRefusal.UNKNOWN_USER),
                        new CreditReleased(order, Fixtures.USER, Fixtures.TOTAL),
                        new PaymentCaptured(order, Fixtures.USER, Fixtures.TOTAL),
                        new PaymentDeclined(order, Fixtures.USER, Fixtures.TOTAL),
                        new PaymentRefunded(order, Fixtures.USER, Fixtures.TOTAL),
                        new PlaceOrder(Fixtures.aPurchase()))
                .list()
                .ofMaxSize(30)
                .map(inputs -> {
                    var all = new ArrayList<OrderInput>(List.of(new PlaceOrder(Fixtures.aPurchase())));
                    all.addAll(inputs);
                    return all;
                });
    }

    @Provide
    Arbitrary<List<Integer>> minutes() {
        return Arbitraries.integers().between(0, 20).list().ofMinSize(1).ofMaxSize(10);
    }
}
