package dev.warren.system.admin;

import com.fasterxml.uuid.Generators;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.service.V1Services;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.messaging.database.Sql;
import dev.warren.system.reconcile.ShopRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The databases of orders and payments beside a fake Stripe, without services. The schema is that of an earlier release. */
final class StripeShop implements AutoCloseable {
    static final Instant START = Instant.parse("2027-01-04T10:00:00Z");

    private static final String FIRST_LATER_PAYMENT_MIGRATION = "V012";

    private volatile Instant now = START;

    final StripeStandIn stripe = new StripeStandIn(() -> now);

    private final DataSource orders;
    private final DataSource payments;
    private final V1Services api = StripeClient.builder()
            .setApiKey(StripeGate.KEY)
            .setApiBase(stripe.uri().toString())
            .build()
            .v1();

    StripeShop(DataSource orders, DataSource payments) throws IOException, SQLException {
        this.orders = orders;
        this.payments = payments;
        migrate(orders, "order-service", "V001", "V017");
        migrate(payments, "payment-service", "V001", FIRST_LATER_PAYMENT_MIGRATION);
    }

    /** Does what the start of payment-service does to the schema. */
    void upgrade() throws IOException, SQLException {
        migrate(payments, "payment-service", FIRST_LATER_PAYMENT_MIGRATION, "W");
    }

    private static void migrate(DataSource database, String service, String first, String before)
            throws IOException, SQLException {
        try (var files = Files.list(Path.of("../..", service, "src/main/resources/db/migration"));
                var connection = database.getConnection();
                var statement = connection.createStatement()) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".sql") && name.compareTo(first) >= 0 && name.compareTo(before) < 0) {
                    statement.execute(Files.readString(file).replace(" concurrently", ""));
                }
            }
        }
    }

    Clock clock() {
        return Clock.fixed(now, ZoneOffset.UTC);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    ShopRecords records() {
        return new ShopRecords(orders, payments);
    }

    Map<String, String> variables() {
        var variables = new HashMap<>(StripeStandIn.environment(stripe.uri()));
        variables.put("PAYMENTS_STRIPE_REQUESTS_PER_SECOND", "10000");
        return variables;
    }

    /** Returns the ID of an order that is placed now, without storing it. */
    UUID newId() {
        pass(Duration.ofSeconds(10));
        return Generators.timeBasedEpochGenerator().construct(now.toEpochMilli());
    }

    /** Charges 12.50 EUR at Stripe, and returns the PaymentIntent. */
    String charge(@Nullable Object order, String method) throws StripeException {
        var intent = PaymentIntentCreateParams.builder()
                .setAmount(1250L)
                .setCurrency("eur")
                .setPaymentMethod(method);
        if (order != null) {
            intent.putMetadata("order_id", order.toString());
        }
        return api.paymentIntents()
                .confirm(api.paymentIntents().create(intent.build()).getId())
                .getId();
    }

    /** Refunds a payment as a cancellation does, and returns the refund. */
    String refund(UUID order, String intent) throws StripeException {
        return api.refunds()
                .create(RefundCreateParams.builder()
                        .setPaymentIntent(intent)
                        .putMetadata("warren_key", "refund-" + order)
                        .build())
                .getId();
    }

    /** Stores an order of 12.50 EUR. */
    UUID order(String status) throws SQLException {
        UUID id = newId();
        boolean isCancelled = status.equals("CANCELLED");
        update(
                orders,
                """
                insert into orders (id, user_id, items, total_minor, currency, payment_method, placed_at, status, reason,
                    outstanding, sequence, deadline, updated_at)
                values (?, gen_random_uuid(), '[]', 1250, 'EUR', 'pm_card_visa', ?, ?, ?, ?, 1, ?::timestamptz, now())""",
                id,
                now,
                status,
                isCancelled ? "BY_CUSTOMER" : null,
                isCancelled ? "NOTHING" : null,
                status.equals("CREDIT_RESERVED") ? now : null);
        return id;
    }

    void payment(UUID order, String status, @Nullable String reference) throws SQLException {
        inPayments("""
                insert into payments (order_id, payment_id, user_id, amount_minor, currency, method, requested_at, status,
                    updated_at, is_cancelled, asking_since, attempts, deadline, capture_reference)
                values (?, gen_random_uuid(), gen_random_uuid(), 1250, 'EUR', 'pm_card_visa', now(), ?, now(), false,
                    now(), 1, now(), ?)""", order, status, reference);
    }

    record Paid(UUID order, String intent) {}

    /** An order with a captured payment, on which the shop and Stripe agree. */
    Paid paid(String orderStatus, String method) throws SQLException, StripeException {
        UUID order = order(orderStatus);
        String intent = charge(order, method);
        payment(order, "CAPTURED", intent);
        return new Paid(order, intent);
    }

    Paid paid() throws SQLException, StripeException {
        return paid("CONFIRMED", "pm_card_visa");
    }

    void recordRestore(Instant restoredTo) throws SQLException {
        inPayments(
                "create table if not exists restores (restored_at timestamptz primary key, restored_to timestamptz not null)");
        inPayments("insert into restores (restored_at, restored_to) values (?, ?)", now, restoredTo);
    }

    void inPayments(String sql, @Nullable Object... values) throws SQLException {
        update(payments, sql, values);
    }

    private static void update(DataSource database, String sql, @Nullable Object... values) throws SQLException {
        Sql.transact(database, transaction -> Sql.update(transaction, sql, values));
    }

    @Override
    public void close() {
        stripe.close();
    }
}
