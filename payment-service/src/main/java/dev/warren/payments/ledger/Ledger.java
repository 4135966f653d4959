package dev.warren.payments.ledger;

import static dev.warren.messaging.database.Table.fixed;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.warren.events.ExactRate;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.payments.ledger.Entry.Section;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.storage.TimeRange;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The table {@code ledger}. Every method blocks on the database. Thread-safe. */
@Singleton
public final class Ledger {

    private static final Table<Entry> TABLE = new Table<>(
            "ledger",
            Ledger::read,
            fixed("order_id", "uuid", it -> it.account().orderId()),
            fixed("number", "int", Entry::number),
            fixed("payment_id", "uuid", it -> it.account().paymentId()),
            fixed("capture_reference", "text", it -> it.account().captureReference()),
            fixed("mode", "text", it -> it.account().mode()),
            fixed("order_reference", "text", Entry::orderReference),
            fixed("country", "text", Entry::country),
            fixed("type", "text", Entry::type),
            fixed("reverses", "int", Entry::reverses),
            fixed("section", "text", Entry::section),
            fixed("time", "timestamptz", Entry::time),
            fixed("movement_id", "uuid", Entry::movementId),
            fixed("key", "text", Entry::key),
            fixed("status", "text", Entry::status),
            fixed("provider_reference", "text", Entry::providerReference),
            fixed("author", "text", Entry::author),
            fixed("currency", "text", it -> it.amount().getCurrencyUnit().getCode()),
            fixed("amount_minor", "bigint", it -> it.amount().getAmountMinorLong()),
            fixed(
                    "parts",
                    "text",
                    it -> Json.write(it.parts().stream().map(StoredPart::of).toList())),
            fixed("units", "text", it -> it.units().isEmpty() ? null : Json.write(it.units())));

    /** The limit is a subquery, so that the planner follows the index whatever it estimates for the period. */
    private static final String PAGE = """
            section = ? and (time, movement_id, number) > (?, ?, ?) and time < ?
            order by time, movement_id, number limit (select ?::int)""";

    private static final String LOCK = "select pg_advisory_xact_lock('ledger'::regclass::oid::int, 0)";

    private record StoredPart(int row, @Nullable String rate, long taxMinor, long grossMinor) {

        static StoredPart of(Part part) {
            return new StoredPart(
                    part.row(),
                    Objects.toString(part.rate(), null),
                    part.tax().getAmountMinorLong(),
                    part.gross().getAmountMinorLong());
        }

        Part in(CurrencyUnit currency) {
            return new Part(
                    row,
                    rate == null ? null : ExactRate.parse(rate),
                    Money.ofMinor(currency, taxMinor),
                    Money.ofMinor(currency, grossMinor));
        }
    }

    private final DataSource database;

    public Ledger(DataSource database) {
        this.database = database;
    }

    /**
     * Returns the next entries of a section in a period, oldest first.
     *
     * @param last the last entry of the previous page; null for the section's first page
     */
    public List<Entry> page(Section section, TimeRange period, @Nullable Entry last, int limit) throws SQLException {
        return TABLE.select(
                database,
                PAGE,
                section,
                last == null ? period.start() : Objects.requireNonNull(last.time()),
                last == null ? new UUID(0, 0) : last.movementId(),
                last == null ? 0 : last.number(),
                period.end(),
                limit);
    }

    /** Waits until no other transaction can add entries. Payments never take this lock. */
    static void lock(Connection transaction) throws SQLException {
        Sql.select(transaction, LOCK, _ -> true);
    }

    /** Returns the entries of these orders, each order's oldest first. */
    static List<Entry> of(Connection transaction, Collection<UUID> orderIds) throws SQLException {
        return TABLE.select(transaction, "order_id = any(?) order by order_id, number", Sql.ids(orderIds));
    }

    static void add(Connection transaction, List<Entry> entries) throws SQLException {
        TABLE.save(
                transaction,
                entries.stream().map(it -> new Change<Entry>(null, it)).toList());
    }

    static Account account(Row row) throws SQLException {
        return new Account(
                row.id("order_id"),
                row.id("payment_id"),
                row.text("capture_reference"),
                row.text("mode") == null ? null : row.constant(Mode.class, "mode"));
    }

    private static Entry read(Row row) throws SQLException {
        var currency = CurrencyUnit.of(row.text("currency"));
        List<StoredPart> parts = Json.read(row, "parts", new TypeReference<List<StoredPart>>() {}, List.of());
        return new Entry(
                account(row),
                (int) row.number("number"),
                row.text("order_reference"),
                row.text("country"),
                row.constant(Movement.Type.class, "type"),
                row.columns().getObject("reverses", Integer.class),
                row.time("time"),
                row.id("movement_id"),
                row.text("key"),
                row.text("status"),
                row.text("provider_reference"),
                row.text("author"),
                parts.stream().map(it -> it.in(currency)).toList(),
                Json.read(row, "units", new TypeReference<List<Units>>() {}, List.of()));
    }
}
