package dev.warren.payments.export;

import static java.util.stream.Collectors.groupingBy;

import dev.warren.edge.paging.Days;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.storage.TimeRange;
import jakarta.inject.Singleton;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Reads movements page by page, and holds no connection in between. Blocks on the database. Thread-safe. */
@Singleton
final class Movements {

    /** The tables that hold movements, in the order of the export. */
    enum Source {
        PAYMENTS,
        REFUNDS,
        CHARGEBACKS
    }

    private static final String SALES = """
            select payment_id as id, 'SALE' as type, order_id, null::numeric as amount, captured_at as time,
                'CAPTURED' as status, capture_reference as reference, '' as key, null::timestamptz as replaced_at,
                payment_id, amount_minor, currency
            from payments where (captured_at, payment_id) > (?, ?) and captured_at < ?
            order by captured_at, payment_id limit ?""";

    private static final String REFUNDS = """
            select id, case status when 'REPAID' then 'REPAYMENT' else 'REFUND' end as type, order_id, amount,
                coalesce(created_at, 'epoch') as time, status, reference, key,
                case status when 'REPLACED' then coalesce(updated_at, 'epoch') end as replaced_at
            from refunds where\s""";

    private static final String CHARGEBACKS = """
            select id, 'CHARGEBACK' as type, order_id, amount, lost_at as time, 'LOST' as status, reference, '' as key,
                null::timestamptz as replaced_at
            from chargebacks where\s""";

    private static final String PAGE = "id > ? and id < ? order by id limit ?";

    private static final String PAGE_OF_REFUNDS = withPayments(
            REFUNDS + "status in ('PENDING', 'SUCCEEDED', 'REPAID') and created_at is not null and " + PAGE);

    private static final String PAGE_OF_CHARGEBACKS = withPayments(CHARGEBACKS + PAGE);

    /** An ASKED refund is not exported yet, but counts, so that its confirmation changes the tax of no later one. */
    private static final String REVERSALS = withPayments(REFUNDS
            + "status in ('ASKED', 'PENDING', 'SUCCEEDED', 'REPAID', 'REPLACED') and order_id = any(?) union all "
            + CHARGEBACKS
            + "order_id = any(?)");

    private static final UUID LOWEST = new UUID(0, 0);

    private final DataSource database;

    Movements(DataSource database) {
        this.database = database;
    }

    /**
     * Returns the next movements on these days, oldest first.
     *
     * @param days with a first and a last day
     * @param last the last movement of the previous page; null for the source's first page
     */
    List<Movement> page(Source source, Days days, @Nullable Movement last, int limit) throws SQLException {
        var times = TimeRange.of(days);
        UUID after = last == null ? days.first() : last.id();
        return switch (source) {
            case PAYMENTS ->
                select(
                        SALES,
                        last == null ? times.start() : last.time(),
                        last == null ? LOWEST : last.id(),
                        times.end(),
                        limit);
            case REFUNDS -> select(PAGE_OF_REFUNDS, after, days.end(), limit);
            case CHARGEBACKS -> select(PAGE_OF_CHARGEBACKS, after, days.end(), limit);
        };
    }

    /** Returns the refunds, repayments and chargebacks of these orders from all times, by order and oldest first. */
    Map<UUID, List<Movement>> reversals(List<UUID> orderIds) throws SQLException {
        return select(REVERSALS, Sql.ids(orderIds), Sql.ids(orderIds)).stream().collect(groupingBy(Movement::orderId));
    }

    private static String withPayments(String movements) {
        return """
                select moved.*, payment_id, amount_minor, currency
                from (%s) as moved join payments using (order_id) order by id""".formatted(movements);
    }

    private List<Movement> select(String sql, @Nullable Object... values) throws SQLException {
        return Sql.select(database, sql, Movements::read, values);
    }

    private static Movement read(Row row) throws SQLException {
        var paid = Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor"));
        BigDecimal amount = row.columns().getBigDecimal("amount");
        return new Movement(
                row.id("id"),
                row.constant(Movement.Type.class, "type"),
                row.id("order_id"),
                row.id("payment_id"),
                paid,
                amount == null ? paid : paid.withAmount(amount),
                row.time("time"),
                row.text("status"),
                row.text("reference"),
                row.text("key"),
                row.time("replaced_at"));
    }
}
