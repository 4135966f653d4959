package com.example.receipts;

import module java.base;
import module java.sql;
import io.micronaut.context.annotation.Value;
import io.micronaut.retry.annotation.Retryable;
import jakarta.inject.*;

@Singleton
class Receipts {
    record Money(String amount, String currency) {}
    record OrderConfirmed(UUID orderId, Money total) {}
    record ReceiptIssued(UUID orderId, Money total) {}

    @Inject DataSource database;
    @Inject Clients.Events events;

    Receipts(@Value("${datasources.default.url}") String url, @Value("${messaging.migrations.username}") String owner,
            @Value("${messaging.migrations.password}") String password) throws SQLException {
        try (var login = DriverManager.getConnection(url, owner, password); var sql = login.createStatement()) {
            sql.execute("create table if not exists issued (order_id uuid primary key, amount numeric not null)");
        }
    }

    /** Commits only after the confirm. The order is the key, because an event can be repeated under a new id. */
    @Retryable(attempts = "3", delay = "${retry.delay:1s}", multiplier = "2", capturedException = Exception.class)
    public void issue(OrderConfirmed order, String cause) throws SQLException {
        try (var connection = database.getConnection();
                var insert = connection.prepareStatement("insert into issued values (?, ?) on conflict do nothing")) {
            connection.setAutoCommit(false);
            insert.setObject(1, order.orderId());
            insert.setBigDecimal(2, new BigDecimal(order.total().amount()));
            if (insert.executeUpdate() == 1) {
                String type = "receipts.receipt-issued.v1", subject = order.orderId().toString();
                // A failure before the commit repeats this event. Its id stays the same, so consumers can skip it.
                String id = UUID.nameUUIDFromBytes((type + subject).getBytes(StandardCharsets.UTF_8)).toString();
                var about = Map.of("subject", subject, "correlationid", subject, "causationid", cause);
                var receipt = new ReceiptIssued(order.orderId(), order.total());
                events.publish(type, id, Clients.cloudEvent(type, id, 1, about), receipt)
                        .orTimeout(30, TimeUnit.SECONDS).join();
            }
            connection.commit();
        }
    }
}
