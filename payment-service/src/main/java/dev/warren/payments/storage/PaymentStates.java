package dev.warren.payments.storage;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.warren.events.OrderId;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.DeadlinePassed;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The payments as the runtime loads and saves them. A deadline here asks the provider again and gives nothing up, so
 * it is not postponed when nothing could be published.
 */
@Singleton
public final class PaymentStates implements States<OrderId, Payment, PaymentInput> {

    private static final String DUE = """
            (select order_id, deadline from payments
             where status in ('CAPTURING', 'REFUNDING') and deadline <= ? order by deadline limit ?)
            union all
            (select order_id, deadline from payments
             where status not in ('CAPTURING', 'REFUNDING', 'UNRESOLVED') and deadline <= ? order by deadline limit ?)
            order by deadline limit ?""";

    @Override
    public Map<OrderId, Payment> load(Connection transaction, Collection<PaymentInput> inputs) throws SQLException {
        return PaymentRows.TABLE.lock(transaction, orders(inputs)).stream().collect(toMap(Payment::orderId, it -> it));
    }

    private static Set<UUID> orders(Collection<PaymentInput> inputs) {
        return inputs.stream().map(it -> it.orderId().value()).collect(toSet());
    }

    @Override
    public void save(Connection transaction, Collection<Change<Payment>> changes) throws SQLException {
        PaymentRows.TABLE.save(transaction, changes);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(Payment payment, Instant time) {
        var asking = PaymentRows.asking(payment);
        return asking != null && asking.deadline().isBefore(time);
    }

    @Override
    public List<PaymentInput> due(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.select(
                connection,
                DUE,
                row -> new DeadlinePassed(new OrderId(row.id("order_id"))),
                now,
                limit,
                now,
                limit,
                limit);
    }

    /** No deadline of a payment waits for another service, so none is extended. Stating this permits a pause. */
    @Override
    public void postpone(Connection transaction, Duration by) {}

    @Override
    public Map<PaymentInput, String> steps(Connection connection, Collection<PaymentInput> due) throws SQLException {
        var steps = new HashMap<PaymentInput, String>();
        PaymentRows.TABLE
                .steps(connection, orders(due))
                .forEach((order, step) -> steps.put(new DeadlinePassed(new OrderId(order)), step));
        return steps;
    }
}
