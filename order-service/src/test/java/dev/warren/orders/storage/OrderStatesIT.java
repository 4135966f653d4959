package dev.warren.orders.storage;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.START;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.Fixtures.aConfirmedOrder;
import static dev.warren.orders.Fixtures.aFreePurchase;
import static dev.warren.orders.Fixtures.aPurchase;
import static dev.warren.orders.Fixtures.anOrderAwaitingApproval;
import static dev.warren.orders.Fixtures.anOrderAwaitingCredit;
import static dev.warren.orders.Fixtures.anOrderAwaitingPayment;
import static dev.warren.orders.Fixtures.anOrderId;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.PaymentMethod;
import dev.warren.events.ShippedUnits;
import dev.warren.events.ShopEvents;
import dev.warren.events.TaxRate;
import dev.warren.events.Tracking;
import dev.warren.events.UserId;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.Fixtures;
import dev.warren.orders.metrics.OrderMeters;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.AwaitingCredit;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import dev.warren.orders.saga.Purchase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class OrderStatesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final String STEP = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private static final UserId SOMEBODY_ELSE = new UserId(new UUID(0x7000, Long.MIN_VALUE));

    private final OrderStates states =
            new OrderStates(new OrderMeters(new SimpleMeterRegistry()), new Outcomes(new Orders(DATABASE), List::of));

    @AutoClose
    private final Connection connection = DATABASE.getConnection();

    OrderStatesIT() throws SQLException {}

    static Stream<Order> everyState() {
        return Stream.of(
                anOrderAwaitingCredit(),
                new Confirmed(aPurchase(), Fixtures.after(4), START, START.plusSeconds(1)),
                anOrderAwaitingCredit(aPurchase(ORDER, "a-key")),
                anOrderAwaitingCredit(
                        aPurchase(ORDER, USER, List.of(new OrderItem("茶\"\\,{}", 1, Money.parse("JPY 1"))), null)),
                anOrderAwaitingPayment(),
                anOrderAwaitingCredit(Fixtures.aPurchaseWithReference()),
                Fixtures.anOrderAwaitingApproval(aPurchase(), "fraud", "stock"),
                Fixtures.anUnapprovedOrder("timeout", "fraud", "stock"),
                aConfirmedOrder(),
                Fixtures.aPartlyShippedOrder(),
                anOrderAwaitingCredit(Fixtures.aPurchaseOf(Fixtures.TAXED_LINES)),
                withHistory(History.NONE
                        .withAddress(Fixtures.ADDRESS)
                        .withPaidWith("pm_Second")
                        .withRefusedSku("MUG")
                        .with(aShipment())),
                new Order.Cancelled(
                        aPurchase(),
                        Fixtures.after(2),
                        CancellationReason.BY_STAFF,
                        Outstanding.RELEASE,
                        START,
                        START.plusSeconds(1),
                        null,
                        "sam"),
                new Order.Cancelled(
                        aPurchase(), Fixtures.after(3), CancellationReason.PAYMENT_ABANDONED, Outstanding.RELEASE),
                Fixtures.anUnapprovedOrder("out-of-stock", "stock"),
                Fixtures.aRefusedOrder(),
                Fixtures.anOrderWithoutAnAnswerAboutCredit(),
                Fixtures.aDeclinedOrder(),
                Fixtures.anOrderWithoutAnAnswerAboutPayment(),
                Fixtures.aCancelledOrderWithoutItsRefund());
    }

    @ParameterizedTest
    @MethodSource("everyState")
    void an_order_is_loaded_as_it_was_inserted(Order order) throws SQLException {
        insert(order);

        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, order));
    }

    @ParameterizedTest
    @MethodSource("everyState")
    void the_stored_reason_is_one_that_the_previous_release_can_read(Order order) throws SQLException {
        insert(order);

        assertThat(Sql.select(connection, "select reason from orders", row -> row.text("reason")))
                .doesNotContain("BY_STAFF", "APPROVAL_REFUSED", "APPROVAL_TIMEOUT", "PAYMENT_ABANDONED");
    }

    @Test
    void an_order_without_a_stored_confirmation_was_confirmed_by_its_last_change_unless_it_is_fulfilled()
            throws SQLException {
        insert(aConfirmedOrder());
        Sql.update(connection, "update orders set confirmed_at = null");
        assertThat(load(ORDER).get(ORDER).confirmedAt())
                .isEqualTo(aConfirmedOrder().progress().updatedAt());

        Sql.update(connection, "update orders set fulfilled_at = now(), updated_at = now()");
        assertThat(load(ORDER).get(ORDER).confirmedAt()).isNull();
    }

    @Test
    void the_size_of_a_batch_counts_the_stored_orders_and_the_new_ones() throws SQLException {
        insert(anOrderAwaitingCredit(aPurchase(ORDER, "a-key")));
        Sql.update(connection, "update orders set items = rpad(items, 50000), details = rpad('{}', 20000)");
        var items = List.of(new OrderItem("TEA", 1, Fixtures.TOTAL));
        var fresh = new PlaceOrder(aPurchase(ORDER, USER, items, null));
        var withUsedKey = new PlaceOrder(aPurchase(ORDER, USER, items, "a-key"));

        assertThat(states.bytes(connection, List.of(fresh))).isEqualTo(218);
        assertThat(states.bytes(connection, List.of(withUsedKey))).isEqualTo(70_218);
        assertThat(states.bytes(connection, List.of(new DeadlinePassed(ORDER), fresh)))
                .isEqualTo(70_218);
    }

    @Test
    void an_order_of_a_release_that_knew_no_tax_is_loaded_as_untaxed() throws SQLException {
        insert(anOrderAwaitingCredit());
        try (var statement = connection.createStatement()) {
            statement.execute("update orders set items = regexp_replace(items, ',\"taxRate\":\"[^\"]*\"', '', 'g')");
        }

        assertThat(load(ORDER).get(ORDER).purchase().placed().items())
                .isEqualTo(Fixtures.ITEMS.stream()
                        .map(item -> new OrderItem(item.sku(), item.quantity(), item.unitPrice()))
                        .toList());
    }

    @Test
    void an_order_that_says_more_than_the_columns_hold_is_loaded_as_it_was_said() throws SQLException {
        insert(anOrderAwaitingCredit());
        Placement said = aPurchase(ORDER, USER, List.of(new OrderItem("TEA", 1, Fixtures.TOTAL)), null)
                .placed();
        Sql.update(connection, "update orders set placed = ?", new String(ShopEvents.write(said), UTF_8));

        assertThat(load(ORDER).get(ORDER).purchase().placed()).isEqualTo(said);
    }

    @Test
    void a_free_order_with_a_stored_event_is_loaded_from_that_event() throws SQLException {
        var sample = List.of(new OrderItem("SAMPLE", 1, Money.parse("EUR 0")));
        var inColumns = new FreeOrderConfirmed(ORDER, USER, sample, Money.parse("EUR 0"), "DE");
        var inEvent = new FreeOrderConfirmed(ORDER, USER, sample, Money.parse("EUR 0"), "FR");
        insert(new Confirmed(new Purchase(inColumns, null), Fixtures.after(1)));
        Sql.update(connection, "update orders set placed = ?", new String(ShopEvents.write(inEvent), UTF_8));

        assertThat(load(ORDER).get(ORDER).purchase().placed()).isEqualTo(inEvent);
    }

    static Stream<Placement> placementsWithEveryField() {
        var method = PaymentMethod.spelled("pm_Card").returningTo("https://shop.example/paid");
        var tax = TaxRate.parse("0.07");
        var tea = List.of(new OrderItem("TEA", 1, Fixtures.TOTAL, tax));
        var sample = List.of(new OrderItem("SAMPLE", 1, Money.parse("EUR 0"), tax));
        return Stream.of(
                new OrderPlaced(ORDER, USER, tea, Fixtures.TOTAL, method, "DE"),
                new FreeOrderConfirmed(ORDER, USER, sample, Money.parse("EUR 0"), "DE"));
    }

    @ParameterizedTest
    @MethodSource("placementsWithEveryField")
    void every_field_of_an_order_survives_loading(Placement placed) throws SQLException {
        assertThat(placed)
                .as("Give a new field a value in placementsWithEveryField")
                .usingRecursiveAssertion()
                .ignoringFieldsOfTypes(Money.class, UUID.class, TaxRate.class)
                .hasNoNullFields();
        var order = new Confirmed(new Purchase(placed, null), Fixtures.after(3));

        insert(order);

        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, order));
    }

    static Stream<Order> everyFurtherState() {
        return everyState().filter(order -> !(order instanceof AwaitingCredit));
    }

    @ParameterizedTest
    @MethodSource("everyFurtherState")
    void an_order_is_loaded_as_it_was_updated(Order order) throws SQLException {
        Order placed = anOrderAwaitingCredit(order.purchase());
        insert(placed);
        states.save(connection, List.of(new Change<>(placed, order)));

        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, order));
    }

    @Test
    void an_order_under_a_known_key_stands_for_the_new_one() throws SQLException {
        Order first = anOrderAwaitingCredit(aPurchase(ORDER, "a-key"));
        insert(first);
        var again = new PlaceOrder(aPurchase(anOrderId(1), "a-key"));

        assertThat(states.load(connection, List.of(again))).isEqualTo(Map.of(again.orderId(), first));
    }

    @Test
    void a_key_is_known_only_with_its_user() throws SQLException {
        insert(anOrderAwaitingCredit(aPurchase(ORDER, "a-key")));
        var id = anOrderId(1);
        var somebodyElses = aPurchase(id, SOMEBODY_ELSE, Fixtures.ITEMS, "a-key");

        assertThat(states.load(
                        connection,
                        List.of(
                                new PlaceOrder(somebodyElses),
                                new PlaceOrder(aPurchase(anOrderId(2), "another-key")),
                                new PlaceOrder(aPurchase(anOrderId(3), null)))))
                .isEmpty();
    }

    @Test
    void an_order_that_another_instance_has_placed_meanwhile_under_the_same_key_is_a_unique_violation()
            throws SQLException {
        insert(anOrderAwaitingCredit(aPurchase(ORDER, "a-key")));

        assertThatThrownBy(() -> insert(anOrderAwaitingCredit(aPurchase(anOrderId(1), "a-key"))))
                .hasMessageContaining("violates unique constraint");
    }

    @Test
    void passed_deadlines_of_open_orders_are_due_oldest_first() throws SQLException {
        var late = START.plusSeconds(2);
        insert(waitingUntil(late, anOrderId(1)));
        states.save(connection, List.of(new Change<>(null, waitingUntil(START, anOrderId(2)), STEP)));
        insert(waitingUntil(late.plusMillis(1), anOrderId(3)));
        insert(aConfirmedOrder());

        assertThat(states.due(connection, late, 10))
                .containsExactly(new DeadlinePassed(anOrderId(2)), new DeadlinePassed(anOrderId(1)));
        assertThat(states.due(connection, late, 1)).containsExactly(new DeadlinePassed(anOrderId(2)));
        assertThat(states.steps(connection, states.due(connection, late, 10)))
                .isEqualTo(Map.of(new DeadlinePassed(anOrderId(2)), STEP));
    }

    @Test
    void open_deadlines_move_by_an_outage() throws SQLException {
        insert(anOrderAwaitingPayment());
        insert(confirmed(anOrderAwaitingCredit(aPurchase(anOrderId(1), null))));
        states.postpone(connection, Duration.ofMillis(61_001));

        var waiting = (Order.Open) load(ORDER).get(ORDER);
        assertThat(waiting.deadline())
                .isEqualTo(anOrderAwaitingPayment().deadline().plusMillis(61_001));
        assertThat(load(anOrderId(1)).get(anOrderId(1))).isInstanceOf(Confirmed.class);
    }

    /** Each row is what a release without approvals writes, because it takes the order for one that awaits credit. */
    @ParameterizedTest(name = "{0}, free: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            credit reserved            | false | CREDIT_RESERVED |                |
            credit refused             | false | CANCELLED       | UNKNOWN_USER   | NOTHING
            reserved and cancelled     | false | CANCELLED       | BY_CUSTOMER    | RELEASE_AND_REFUND
            resend                     | false | PLACED          |                |
            deadline                   | false | CANCELLED       | CREDIT_TIMEOUT | RELEASE
            resend                     | true  | PLACED          |                |
            deadline                   | true  | CANCELLED       | CREDIT_TIMEOUT | RELEASE
            cancellation               | true  | CANCELLED       | BY_CUSTOMER    | RELEASE
            """)
    void an_earlier_release_cannot_advance_an_order_that_awaits_approval(
            String input, boolean isFree, String status, String reason, String outstanding) throws SQLException {
        insert(anOrderAwaitingApproval(isFree ? aFreePurchase() : aPurchase(), "stock"));

        assertThatThrownBy(() -> updateAsEarlierRelease(status, reason, outstanding))
                .hasMessageContaining("orders_approval_check");
    }

    @Test
    void an_earlier_release_can_postpone_and_cancel_an_order_with_credit_that_awaits_approval() throws SQLException {
        var waiting = anOrderAwaitingApproval(aPurchase(), "stock");
        insert(waiting);

        states.postpone(connection, Duration.ofMinutes(1));
        assertThat(load(ORDER)).containsValue(waiting.postponed(Duration.ofMinutes(1)));

        updateAsEarlierRelease("CANCELLED", "BY_CUSTOMER", "RELEASE");
        updateAsEarlierRelease("CANCELLED", "BY_CUSTOMER", "NOTHING");
        assertThat(load(ORDER).get(ORDER).isSettled()).isTrue();
    }

    static Stream<Order> ordersThatAnEarlierReleaseWouldGetWrong() {
        Purchase taxed = Fixtures.aPurchaseOf(Fixtures.TAXED_LINES);
        return Stream.of(
                new Confirmed(new Purchase(taxed.placed(), null, null, taxed.lines(), null, null), Fixtures.after(3)),
                withHistory(History.NONE.withAddress(Fixtures.ADDRESS)),
                withHistory(History.NONE.with(aShipment())),
                withHistory(History.NONE.with(
                        Fixtures.aPartlyShippedOrder().history().returns().getFirst())));
    }

    @ParameterizedTest
    @MethodSource("ordersThatAnEarlierReleaseWouldGetWrong")
    void an_earlier_release_cannot_advance_an_order_with_a_charge_an_address_a_shipment_or_a_return(Order order)
            throws SQLException {
        insert(order);

        assertThatThrownBy(() -> updateAsEarlierRelease("CANCELLED", "BY_CUSTOMER", "RELEASE_AND_REFUND"))
                .hasMessageContaining("orders_release_check");
    }

    @Test
    void a_plain_order_has_null_in_the_columns_that_an_earlier_release_does_not_know() throws SQLException {
        insert(aConfirmedOrder());

        assertThat(Sql.select(
                        connection,
                        "select num_nonnulls(details, history, address_id, checked_sequence) as used from orders",
                        row -> row.number("used")))
                .containsExactly(0L);
    }

    static Stream<OrderStatus> openStatuses() {
        return Stream.of(OrderStatus.values()).filter(OrderStatus::isOpen);
    }

    @ParameterizedTest
    @MethodSource("openStatuses")
    void the_table_accepts_every_open_status(OrderStatus status) throws SQLException {
        Order order = Order.Open.of(status, aPurchase(), Fixtures.after(2), START);
        insert(order);

        assertThat(order.status()).isEqualTo(status);
        assertThat(load(ORDER)).isEqualTo(Map.of(ORDER, order));
    }

    @Test
    void the_indexes_number_each_phase_as_the_lists_do() throws SQLException {
        for (Phase phase : Phase.ALL) {
            Outstanding outstanding = phase.outstanding();
            List<Long> stored = Sql.select(
                    connection,
                    "select order_state(?::text, ?::text, null) as number",
                    row -> row.number("number"),
                    phase.status().name(),
                    outstanding == null ? null : outstanding.name());

            assertThat(stored).as("order_state of %s", phase).containsExactly((long)
                    new OrderFilter.State(phase, false).number());
        }
    }

    private static Order withHistory(History history) {
        return aConfirmedOrder().with(Fixtures.after(5).with(history));
    }

    private static History.Shipment aShipment() {
        var items = List.of(new ShippedUnits(1, "TEA-DARJEELING-250G", null, 1));
        var tracking = new Tracking("DHL", "0034", "https://example.org/1");
        return new History.Shipment(1, 4, START, items, tracking, 5, new History.Request(null, new UUID(0, 2)));
    }

    private void updateAsEarlierRelease(String status, String reason, String outstanding) throws SQLException {
        Sql.update(connection, """
                update orders set sequence = sequence + 1, status = ?, reason = ?, outstanding = ?,
                    deadline = case when ? then deadline end""", status, reason, outstanding, reason == null);
    }

    private static AwaitingCredit waitingUntil(Instant deadline, OrderId id) {
        return new AwaitingCredit(aPurchase(id, null), Fixtures.after(1), deadline);
    }

    private static Confirmed confirmed(Order order) {
        return new Confirmed(order.purchase(), Fixtures.after(3));
    }

    private void insert(Order order) throws SQLException {
        insert(List.of(order));
    }

    private void insert(Collection<? extends Order> orders) throws SQLException {
        states.save(
                connection,
                orders.stream().map(it -> new Change<Order>(null, it)).toList());
    }

    private Map<OrderId, Order> load(OrderId... orders) throws SQLException {
        return states.load(
                connection, Stream.of(orders).<OrderInput>map(CancelOrder::new).toList());
    }
}
