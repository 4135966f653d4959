package dev.warren.system.timings;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Fills the databases with copies of the rows of real orders, so a new column needs no change here. The copies are a
 * minute apart, going back from the start of {@link #NEWEST_DAY}, and every other one belongs to the large customer.
 */
record Copies(IsolatedShop shop, String largeCustomer, String plainOrder, String returnedOrder) {

    /** Before the period that {@code reconcile} compares. This day has one copy, and each earlier day 1,440. */
    static final LocalDate NEWEST_DAY = LocalDate.now(ZoneOffset.UTC).minusDays(40);

    private static final String COPY = """
            with originals as materialized (select to_jsonb(t)::text as original from {table} as t where {originals})
            insert into {table} overriding user value
            select copy.* from generate_series({from}, {to}) as n,
                lateral (select timestamptz '{day} 00:00Z' - (n - 1) * interval '1 minute' as moment) as a,
                lateral (select lpad(to_hex(extract(epoch from moment)::bigint * 1000), 12, '0') as prefix) as b,
                lateral (select (prefix || '70008' || right(md5(n::text), 15))::uuid as new_id,
                    case when n % 2 = 0 then '{customer}' else md5((n / 10)::text)::uuid end as customer) as c,
                originals,
                jsonb_populate_record(null::{table},
                    replace(original, '{order}', new_id::text)::jsonb || jsonb_build_object({changes})) as copy
            where {when}""";

    /** @param changes the columns that differ from the original, besides the order's ID */
    private record Table(String database, String name, String originals, String when, String changes) {}

    private static final String OF_ORDER = "order_id = '{order}'";

    private static final List<Table> TABLES = List.of(
            new Table("orders", "orders", "id = '{order}'", "true", """
                    'user_id', customer, 'placed_at', moment, 'updated_at', moment, 'confirmed_at', moment,
                    'step', null, 'idempotency_key', null, 'reference', 'cart-' || n,
                    'status', case when n % 200 = 3 then 'PLACED' when n % 20 = 5 then 'CANCELLED' else 'CONFIRMED' end,
                    'deadline', case when n % 200 = 3 then now() + interval '1 day' end,
                    'reason', case when n % 20 = 5 then 'BY_CUSTOMER' end,
                    'outstanding', case when n % 20 = 5 then 'NOTHING' end,
                    'fulfilled_at', case when n > 500 and n % 200 <> 3 then moment end"""),
            new Table("orders", "order_events", OF_ORDER, "true", ""),
            new Table("orders", "prices", "sku = 'ARTICLE-0'", "n % 5 = 0", "'id', new_id, 'sku', 'STORED-' || n"),
            new Table("payments", "payments", OF_ORDER, "true", """
                    'payment_id', new_id, 'user_id', customer, 'capture_reference', 'pi_' || n, 'deadline', null,
                    'requested_at', moment, 'captured_at', moment"""),
            new Table("payments", "refunds", OF_ORDER, "true", "'id', new_id, 'created_at', moment"),
            new Table("payments", "ledger", OF_ORDER, "true", """
                    'payment_id', new_id, 'capture_reference', 'pi_' || n, 'movement_id', new_id, 'time', moment"""),
            new Table("users", "reservations", OF_ORDER, "true", "'user_id', customer"),
            new Table("users", "notes", OF_ORDER, "true", "'id', new_id, 'user_id', customer, 'key_hash', null"),
            new Table("users", "accounts", "user_id = '{customer}'", "n % 10 = 1", """
                    'user_id', customer, 'name', 'Ada Name' || n || 'x', 'email', 'ada' || n || '@example.com'"""),
            new Table(
                    "notifications",
                    "notifications",
                    OF_ORDER + " and template = 'ORDER_CONFIRMED'",
                    "true",
                    "'notification_id', new_id, 'user_id', customer, 'updated_at', moment"));

    /** Adds the copies with these numbers. One in twenty has a shipment, a return and a refund. */
    void add(int from, int to) throws SQLException {
        for (Table table : TABLES) {
            for (String order : List.of(plainOrder, returnedOrder)) {
                String share = order.equals(returnedOrder) ? " and n % 20 = 0" : " and n % 20 <> 0";
                shop.execute(
                        table.database(),
                        COPY.replace("{table}", table.name())
                                .replace("{originals}", table.originals())
                                .replace("{when}", table.when() + share)
                                .replace("{changes}", table.changes())
                                .replace("{from}", Integer.toString(from))
                                .replace("{to}", Integer.toString(to))
                                .replace("{day}", NEWEST_DAY.toString())
                                .replace("{customer}", largeCustomer)
                                .replace("{order}", order));
            }
        }
        // Autovacuum would otherwise do this during the measurement.
        for (String database : TABLES.stream().map(Table::database).distinct().toList()) {
            shop.execute(database, "vacuum analyze");
        }
    }
}
