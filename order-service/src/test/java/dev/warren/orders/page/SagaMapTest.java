package dev.warren.orders.page;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderItem;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision.Decided;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.saga.Purchase;
import dev.warren.orders.saga.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs {@link OrderSaga} with every input in every state, and compares the transitions with the page's map. */
class SagaMapTest {

    private static final Path MAP = Path.of("src/main/resources/page/journey.js");
    private static final Money ZERO = Money.parse("EUR 0.00");

    private static final List<OrderInput> INPUTS = List.of(
            new OrderInput.PlaceOrder(Fixtures.aPurchase()),
            new OrderInput.PlaceOrder(new Purchase(
                    new FreeOrderConfirmed(ORDER, USER, List.of(new OrderItem("SAMPLE", 1, ZERO)), ZERO, "DE"), null)),
            new OrderInput.CancelOrder(ORDER),
            new OrderInput.CancelOwnOrder(ORDER, Duration.ofDays(30)),
            new OrderInput.FulfillOrder(ORDER),
            new OrderInput.Ship(ORDER, null, Tracking.NONE, Submission.PLAIN),
            new OrderInput.CorrectShipment(ORDER, 1, new Tracking("DHL", null, null)),
            new OrderInput.ReturnItems(
                    ORDER,
                    List.of(new OrderInput.Units(1, null, 1)),
                    true,
                    null,
                    null,
                    new ReturnTerms(Provider.SIMULATED, true, null),
                    Submission.of("key", 4L)),
            new OrderInput.ChangeAddress(ORDER, new UUID(0, 1)),
            new OrderInput.ResendRequest(ORDER),
            new OrderInput.DeadlinePassed(ORDER),
            new OrderInput.CreditReserved(ORDER, USER, TOTAL),
            new OrderInput.CreditRefused(ORDER, USER, CreditRefusal.INSUFFICIENT_CREDIT),
            new OrderInput.CreditReleased(ORDER, USER, TOTAL),
            new OrderInput.ApprovalGranted(ORDER, "stock"),
            new OrderInput.ApprovalRefused(ORDER, "stock", "out-of-stock"),
            new OrderInput.PaymentCaptured(ORDER, USER, TOTAL),
            new OrderInput.PaymentDeclined(ORDER, USER, TOTAL),
            new OrderInput.PaymentRefunded(ORDER, USER, TOTAL),
            new OrderInput.PaymentChargedBack(ORDER, USER),
            new OrderInput.PaymentDelayed(ORDER, USER, TOTAL, new Order.Delay("bank", 1), Fixtures.START),
            new OrderInput.PaymentNoted(ORDER, USER));

    private final Set<String> transitions = new TreeSet<>();
    private final Set<String> explored = new HashSet<>();

    @Test
    void the_map_has_exactly_the_transitions_of_the_saga() throws IOException {
        explore(new OrderSaga(Fixtures.DEADLINES), null, Fixtures.START);
        explored.clear();
        explore(new OrderSaga(Fixtures.DEADLINES, new Approvals("stock", Duration.ofMinutes(5))), null, Fixtures.START);

        // An edge from a node to itself is not a transition.
        assertThat(inTheMap("(?m)^  \"((\\w+)>(?!\\2\")\\w+)\":")).containsExactlyInAnyOrderElementsOf(transitions);
    }

    @Test
    void the_map_has_a_node_for_each_stage() throws IOException {
        assertThat(inTheMap("(?m)^  (\\w+): \\{title"))
                .containsExactlyInAnyOrder(
                        Stream.of(Stage.values()).map(Stage::name).toArray(String[]::new));
    }

    @Test
    void every_kind_of_input_is_tried() {
        assertThat(INPUTS.stream().<Class<?>>map(Object::getClass))
                .containsAll(records(OrderInput.class).toList());
    }

    /** Each input arrives a day after the one before, so that every deadline has passed. */
    private void explore(OrderSaga saga, @Nullable Order state, Instant now) {
        for (OrderInput input : INPUTS) {
            if (saga.decide(state, input, now) instanceof Decided<Order, Void> decided) {
                Order next = decided.state();
                record(state, next);
                boolean isFree = next.purchase().total().isZero();
                if (explored.add(next.getClass() + " " + Stage.of(next) + " " + isFree)) {
                    explore(saga, next, now.plus(Duration.ofDays(1)));
                }
            }
        }
    }

    private void record(@Nullable Order before, Order after) {
        List<Stage> from = before == null ? List.of(Stage.PLACED) : Stage.of(before);
        List<Stage> to = Stage.of(after);
        if (before instanceof Order.Cancelled) {
            from.stream().filter(it -> !to.contains(it)).forEach(it -> add(it, Stage.SETTLED));
        } else if (after instanceof Order.Cancelled) {
            add(from.getFirst(), Stage.CANCELLED);
            to.forEach(it -> add(Stage.CANCELLED, it));
        } else if (!from.equals(to)) {
            add(from.getFirst(), to.getFirst());
        }
    }

    private void add(Stage from, Stage to) {
        transitions.add(from + ">" + to);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SagaMapTest::records)
                : Stream.of(type);
    }

    private static List<String> inTheMap(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(MAP))
                .results()
                .map(it -> it.group(1))
                .toList();
    }
}
