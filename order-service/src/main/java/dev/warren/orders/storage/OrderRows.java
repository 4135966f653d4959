package dev.warren.orders.storage;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.CancellationReason;
import dev.warren.events.Catalogue;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.PaymentMethod;
import dev.warren.events.ShopEvents;
import dev.warren.events.TaxRate;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Table;
import dev.warren.messaging.database.Table.Column;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.AwaitingApproval;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.Order.Open;
import dev.warren.orders.saga.Order.Refusal;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import dev.warren.orders.saga.Progress;
import dev.warren.orders.saga.Purchase;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The rows of {@code orders}. */
final class OrderRows {

    static final Table<Order> TABLE = new Table<>(
                    "orders",
                    OrderRows::read,
                    fixed("id", "uuid", it -> it.id().value()),
                    ofPurchase("user_id", "uuid", it -> it.userId().value()),
                    ofPurchase("items", "text", it -> writeItems(it.placed())),
                    ofPurchase("total_minor", "bigint", it -> it.total().getAmountMinorLong()),
                    ofPurchase(
                            "currency",
                            "text",
                            it -> it.total().getCurrencyUnit().getCode()),
                    ofPurchase("payment_method", "text", Purchase::paymentMethod),
                    ofPurchase("delivery_country", "text", it -> it.placed().deliveryCountry()),
                    ofPurchase("placed", "text", OrderRows::placedEvent),
                    ofPurchase("idempotency_key", "text", Purchase::idempotencyKey),
                    ofPurchase("reference", "text", Purchase::reference),
                    ofPurchase("details", "text", it -> writeUnless(Details.NONE, "details", Details.of(it))),
                    fixed("placed_at", "timestamptz", it -> it.progress().placedAt()),
                    column("status", "text", it -> it.status().name()),
                    column("reason", "text", it -> it instanceof Cancelled cancelled ? storedReason(cancelled) : null),
                    column(
                            "payment_abandoned",
                            "boolean",
                            it -> it instanceof Cancelled cancelled
                                    && cancelled.reason() == CancellationReason.PAYMENT_ABANDONED),
                    column(
                            "cancelled_by",
                            "text",
                            it -> it instanceof Cancelled cancelled ? cancelled.cancelledBy() : null),
                    column(
                            "outstanding",
                            "text",
                            it -> it instanceof Cancelled cancelled ? cancelled.outstanding() : null),
                    column(
                            "cancelled_by_staff",
                            "boolean",
                            it -> it instanceof Cancelled cancelled && cancelled.byStaff()),
                    column("sequence", "bigint", it -> it.progress().sequence()),
                    column("deadline", "timestamptz", it -> it instanceof Open open ? open.deadline() : null),
                    column(
                            "delayed_by",
                            "text",
                            it -> delay(it).map(Order.Delay::party).orElse(null)),
                    column(
                            "delay_sequence",
                            "bigint",
                            it -> delay(it).map(Order.Delay::sequence).orElse(null)),
                    ofWaiting("awaiting", "text", it -> String.join(",", it.pending())),
                    // For orders_approval_check, which keeps earlier releases from advancing a waiting order.
                    ofWaiting("approval_sequence", "bigint", it -> it.progress().sequence()),
                    ofRefusal("refused_by", it -> String.join(",", it.approvers())),
                    ofRefusal("refusal_code", Refusal::code),
                    column("history", "text", it -> writeUnless(History.NONE, "history", it.history())),
                    column("address_id", "uuid", Order::addressId),
                    column("checked_sequence", "bigint", OrderRows::checkedSequence),
                    column("confirmed_at", "timestamptz", Order::confirmedAt),
                    column("fulfilled_at", "timestamptz", Order::fulfilledAt),
                    column("updated_at", "timestamptz", it -> it.progress().updatedAt()))
            .withSteps();

    /** The size of a row in SQL. PostgreSQL knows the length of a long text without reading it. */
    static final String BYTES = """
            octet_length(items) + coalesce(octet_length(placed), 0) + coalesce(octet_length(details), 0)
                + coalesce(octet_length(history), 0)""";

    private OrderRows() {}

    private static Column<Order> ofPurchase(String name, String type, Function<Purchase, ?> value) {
        return fixed(name, type, it -> value.apply(it.purchase()));
    }

    private static Column<Order> ofWaiting(String name, String type, Function<AwaitingApproval, ?> value) {
        return column(name, type, order -> order instanceof AwaitingApproval it ? value.apply(it) : null);
    }

    private static Column<Order> ofRefusal(String name, Function<Refusal, String> value) {
        return column(name, "text", order -> order.refusal() instanceof Refusal it ? value.apply(it) : null);
    }

    private static Optional<Order.Delay> delay(Order order) {
        return Optional.ofNullable(order instanceof Order.AwaitingPayment it ? it.delay() : null);
    }

    /** For orders_release_check, which keeps earlier releases from advancing an order that they would get wrong. */
    private static @Nullable Long checkedSequence(Order order) {
        boolean isChecked = order.purchase().hasCharges()
                || order.addressId() != null
                || !order.history().shipments().isEmpty()
                || !order.history().returns().isEmpty();
        return isChecked ? order.progress().sequence() : null;
    }

    private static @Nullable String writeUnless(Object none, String column, Object value) {
        return value.equals(none) ? null : StoredJson.write(column, value);
    }

    private static <T> T readOr(T none, Row row, String column, Class<T> type) throws SQLException {
        String json = row.text(column);
        return json == null ? none : StoredJson.read(column, json, type);
    }

    static Order read(Row row) throws SQLException {
        Details details = readOr(Details.NONE, row, "details", Details.class);
        var purchase = new Purchase(
                placement(row),
                row.text("idempotency_key"),
                row.text("reference"),
                details.exactLines(),
                details.locale(),
                details.addressId(),
                details.byCustomer());
        var progress = new Progress(
                row.number("sequence"),
                row.time("placed_at"),
                row.time("updated_at"),
                readOr(History.NONE, row, "history", History.class));
        var status = OrderStatus.valueOf(row.text("status"));
        if (status.isOpen()) {
            return open(status, purchase, progress, row);
        }
        return status == OrderStatus.CONFIRMED
                ? confirmed(purchase, progress, row)
                : cancelled(purchase, progress, row);
    }

    private static Open open(OrderStatus status, Purchase purchase, Progress progress, Row row) throws SQLException {
        Instant deadline = row.time("deadline");
        if (status == OrderStatus.PLACED && row.text("awaiting") != null) {
            return new AwaitingApproval(purchase, progress, deadline, names(row, "awaiting"));
        }
        if (status == OrderStatus.CREDIT_RESERVED && row.text("delayed_by") != null) {
            var delay = new Order.Delay(row.text("delayed_by"), row.number("delay_sequence"));
            return new Order.AwaitingPayment(purchase, progress, deadline, delay);
        }
        return Open.of(status, purchase, progress, deadline);
    }

    /** Earlier releases store no time of confirmation, and change a confirmed order only to fulfill or cancel it. */
    private static Confirmed confirmed(Purchase purchase, Progress progress, Row row) throws SQLException {
        return row.time("confirmed_at") == null && row.time("fulfilled_at") == null
                ? new Confirmed(purchase, progress)
                : new Confirmed(purchase, progress, row.time("confirmed_at"), row.time("fulfilled_at"));
    }

    private static Cancelled cancelled(Purchase purchase, Progress progress, Row row) throws SQLException {
        String code = row.text("refusal_code");
        Refusal refusal = code == null ? null : new Refusal(names(row, "refused_by"), code);
        return new Cancelled(
                purchase,
                progress,
                refusal == null ? reason(row) : refusal.reason(),
                Outstanding.valueOf(row.text("outstanding")),
                row.time("confirmed_at"),
                row.time("fulfilled_at"),
                refusal,
                row.text("cancelled_by"));
    }

    /** The column has only the reasons that the previous release can read. Other columns refine them. */
    private static CancellationReason storedReason(Cancelled order) {
        if (order.byStaff()) {
            return CancellationReason.BY_CUSTOMER;
        }
        return order.reason() == CancellationReason.PAYMENT_ABANDONED
                ? CancellationReason.PAYMENT_DECLINED
                : order.reason();
    }

    private static CancellationReason reason(Row row) throws SQLException {
        if (row.flag("cancelled_by_staff")) {
            return CancellationReason.BY_STAFF;
        }
        return row.flag("payment_abandoned")
                ? CancellationReason.PAYMENT_ABANDONED
                : CancellationReason.valueOf(row.text("reason"));
    }

    private static List<String> names(Row row, String column) throws SQLException {
        return List.of(row.text(column).split(","));
    }

    private static Placement placement(Row row) throws SQLException {
        Money total = Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("total_minor"));
        String event = row.text("placed");
        if (event != null) {
            return (Placement) Catalogue.read(typeOf(total), event.getBytes(UTF_8));
        }
        return fromColumns(
                new OrderId(row.id("id")),
                new UserId(row.id("user_id")),
                row.text("items"),
                total,
                row.text("payment_method"),
                row.text("delivery_country"));
    }

    /**
     * Returns the order's first event as JSON, so that an optional field needs no column. Returns null if the other
     * columns give the same order, because released versions cannot read the event of a free order here.
     */
    private static @Nullable String placedEvent(Purchase order) {
        Placement placed = order.placed();
        Placement loaded = fromColumns(
                order.id(),
                order.userId(),
                writeItems(placed),
                order.total(),
                order.paymentMethod(),
                placed.deliveryCountry());
        return loaded.equals(placed) ? null : new String(ShopEvents.write(typeOf(order.total()), placed), UTF_8);
    }

    private static String typeOf(Money total) {
        return total.isZero() ? "order.free-confirmed.v1" : "order.placed.v2";
    }

    private static Placement fromColumns(
            OrderId id, UserId user, String items, Money total, String paymentMethod, String country) {
        return total.isZero()
                ? new FreeOrderConfirmed(id, user, readItems(items), total, country)
                : new OrderPlaced(id, user, readItems(items), total, PaymentMethod.card(paymentMethod), country);
    }

    private static String writeItems(Placement placed) {
        return StoredJson.write("items", placed.items());
    }

    private static List<OrderItem> readItems(String json) {
        return Stream.of(StoredJson.read("items", json, StoredItem[].class))
                .map(StoredItem::item)
                .toList();
    }

    /** @param taxRate null in orders of releases that did not know of it */
    private record StoredItem(
            String sku,
            int quantity,
            Money unitPrice,
            @Nullable TaxRate taxRate) {

        OrderItem item() {
            return new OrderItem(sku, quantity, unitPrice, taxRate == null ? TaxRate.ZERO : taxRate);
        }
    }

    /** The parts of a purchase that are in the column {@code details}. */
    private record Details(
            @Nullable List<OrderLine> exactLines,
            @Nullable String locale,
            @Nullable UUID addressId,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean byCustomer) {

        static final Details NONE = new Details(null, null, null, false);

        static Details of(Purchase order) {
            return new Details(order.exactLines(), order.locale(), order.addressId(), order.byCustomer());
        }
    }
}
