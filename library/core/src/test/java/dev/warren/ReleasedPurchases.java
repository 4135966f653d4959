package dev.warren;

import static java.time.Duration.ofDays;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/** Sagas that answer each other. Its {@code main} runs on a released jar, and leaves their instances in flight. */
final class ReleasedPurchases {

    record Bill(String order, String payment) {}

    @Event("purchases.collect.v1")
    record Collect(String order, String payment) {}

    @Event("purchases.approved.v1")
    record Approved(String payment) {}

    @Event("purchases.rejected.v1")
    record Rejected(String payment) {}

    @Event("purchases.collected.v1")
    record Collected(String order, String payment) {}

    @Event("purchases.declined.v1")
    record Declined(String order, String payment) {}

    @Event("purchases.send-invoice.v1")
    record SendInvoice(String order) {}

    @Event("purchases.wake.v1")
    record Wake(String order) {}

    static final SagaDefinition<Bill> PAYMENT = SagaDefinition.of("payment", Bill.class, Bill::payment)
            .startsOn(Collect.class, it -> new Bill(it.order(), it.payment()))
            .step(
                    "bank",
                    s -> s.completesOn(Approved.class).failsOn(Rejected.class).noTimeout())
            .onSuccess(Collected.class, it -> new Collected(it.order(), it.payment()))
            .onFailure(Declined.class, (it, reason) -> new Declined(it.order(), it.payment()));

    static final SagaDefinition<Bill> PURCHASE = SagaDefinition.of("purchase", Bill.class, Bill::order)
            .step(
                    "wait",
                    s -> s.completesOn(Wake.class)
                            .noTimeout()
                            .when(it -> it.order().equals("late")))
            .step("pay", ReleasedPurchases::collect);

    static final SagaDefinition<Bill> SURCHARGE = SagaDefinition.of("surcharge", Bill.class, Bill::payment)
            .step("pay", ReleasedPurchases::collect)
            .correlate(Collected.class, Collected::payment)
            .correlate(Declined.class, Declined::payment);

    static final SagaDefinition<Bill> INVOICE = SagaDefinition.of("invoice", Bill.class, Bill::order)
            .step(
                    "send",
                    s -> s.publish(SendInvoice.class, it -> new SendInvoice(it.order()))
                            .completesOn(Collected.class)
                            .timeout(ofDays(1)));

    private ReleasedPurchases() {}

    private static void collect(StepBuilder<Bill> step) {
        step.publish(Collect.class, it -> new Collect(it.order(), it.payment()))
                .completesOn(Collected.class)
                .failsOn(Declined.class)
                .timeout(ofDays(1))
                .noCompensation();
    }

    static WarrenBuilder service(DataSource database, String broker, List<SagaDefinition<Bill>> sagas) {
        var service = Warren.service("purchases")
                .database(database)
                .broker(broker)
                .publishes(Approved.class, Rejected.class, Wake.class);
        sagas.forEach(service::saga);
        return service;
    }

    /** Each order has a surcharge. That of the order {@code late} is paid before the order asks for its own payment. */
    static void begin(Warren warren) throws SQLException, InterruptedException {
        warren.awaitBroker(Duration.ofMinutes(2));
        for (String order : List.of("paid", "unpaid", "late")) {
            warren.transact(it -> warren.startSaga(it, PURCHASE, new Bill(order, order + " goods"))
                    && warren.startSaga(it, SURCHARGE, new Bill(order, order + " express")));
        }
        warren.transact(it -> warren.startSaga(it, INVOICE, new Bill("paid", "")));
        publish(warren, new Approved("late express"));
    }

    static void publish(Warren warren, Object... events) throws SQLException, InterruptedException {
        warren.transact(transaction -> {
            for (Object event : events) {
                warren.publish(transaction, event);
            }
            return events;
        });
        warren.awaitIdle(Duration.ofMinutes(2));
    }

    public static void main(String[] arguments) throws SQLException, InterruptedException {
        try (var database = new HikariDataSource()) {
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            // The earliest releases have no matchReplies.
            var purchase = arguments.length > 4 ? PURCHASE.matchReplies(ReplyMatching.BY_COMMAND) : PURCHASE;
            try (var warren = service(database, arguments[3], List.of(PAYMENT, purchase, SURCHARGE, INVOICE))
                    .start()) {
                begin(warren);
            }
        }
    }
}
