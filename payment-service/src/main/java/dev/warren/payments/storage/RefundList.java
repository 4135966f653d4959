package dev.warren.payments.storage;

import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.RefundRequest;
import dev.warren.payments.provider.Refund.RefundStatus;
import jakarta.inject.Singleton;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Reads the table {@code refunds}, which a trigger on {@code payments} writes. Blocks on the database. Thread-safe. */
@Singleton
public final class RefundList {

    /** An id begins with the millisecond of the refund's creation, or with zero if that is unknown. */
    private static final UUID FIRST_DATED = new UUID(1L << 16, 0);

    private static final UUID LOWEST = new UUID(0, 0);
    private static final UUID ABOVE_ALL = new UUID(-1, -1);

    private static final String PAGE = """
            select page.*, payment_id, amount_minor, currency, refund_requests, refund_authors
            from (select * from refunds where id >= ? and id < least(?, ?) order by id desc limit ?) as page
            join payments using (order_id)
            order by id desc""";

    private final DataSource database;

    RefundList(DataSource database) {
        this.database = database;
    }

    /** Without a first and a last day, the refunds that have no date follow the others. */
    public Page<RefundSummary> createdOn(Days days, PageRequest page) throws SQLException {
        UUID first = days.first();
        if (first == null || first.compareTo(FIRST_DATED) < 0) {
            first = first == null && days.end() == null ? LOWEST : FIRST_DATED;
        }
        return page(first, Objects.requireNonNullElse(days.end(), ABOVE_ALL), page);
    }

    public Page<RefundSummary> undated(PageRequest page) throws SQLException {
        return page(LOWEST, FIRST_DATED, page);
    }

    private Page<RefundSummary> page(UUID first, UUID end, PageRequest page) throws SQLException {
        var rows = Sql.select(
                database,
                PAGE,
                row -> Map.entry(row.id("id"), read(row)),
                first,
                end,
                page.after().orElse(ABOVE_ALL),
                page.limit() + 1);
        return Page.of(rows, page, Map.Entry::getKey).map(Map.Entry::getValue);
    }

    private static RefundSummary read(Row row) throws SQLException {
        RefundRequest request = JsonColumns.requests(row).get(row.text("key"));
        Map<String, String> authors = JsonColumns.authors(row);
        var currency = CurrencyUnit.of(row.text("currency"));
        BigDecimal amount = row.columns().getBigDecimal("amount");
        return new RefundSummary(
                row.text("key"),
                row.id("payment_id"),
                row.id("order_id"),
                amount == null ? Money.ofMinor(currency, row.number("amount_minor")) : Money.of(currency, amount),
                row.constant(RefundStatus.class, "status"),
                row.text("reference"),
                request == null ? null : request.idempotencyKey(),
                row.time("created_at"),
                row.time("updated_at"),
                authors.get(row.text("key")),
                authors.get(Captured.repaymentOf(row.text("key"))));
    }
}
