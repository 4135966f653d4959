package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.database.Sql;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An idle period, some orders and the lists read no more rows from the shop's tables when they are full.
 *
 * <p>Each table has 10,000 rows, or 100,000 with {@code -Dwarren.long=true}.
 */
@ExtendWith(SharedRig.class)
@Order(SharedRig.SECOND)
@Tag("slow")
class ShopRowsReadIT {

    /** Either number is enough for a single scan to exceed the limit. */
    private static final int ROWS = Boolean.getBoolean("warren.long") ? 100_000 : 10_000;

    /** A session reports its statistics at the latest after ten idle seconds. */
    private static final Duration IDLE = Duration.ofSeconds(12);

    /** The planner reads the ends of an index, and the number of polls varies. */
    private static final long NOISE = 2_000;

    private static final String READ = """
        select relname, seq_tup_read + (select sum(idx_tup_read) from pg_stat_user_indexes where relid = t.relid) as rows
        from pg_stat_user_tables as t where relname <> all(?) and relname not like '%history'""";

    /** Has the older half of the inserted orders, payments, notes and notifications. */
    private static final String LARGE_CUSTOMER = new UUID(0, 1).toString();

    /**
     * Creates an insert that copies the newest row under new ids, and makes up the required values if the table is
     * empty. Each id begins with another time, as real ones do.
     */
    private static final String FILL = """
        select format('insert into %1$s (%2$s) select %3$s from (select rpad(lpad(to_hex(n), 12, ''0''), 32, ''0'')::uuid as id, n'
                      ' from generate_series(1, %4$s) as n) as new left join (select * from %1$s order by age(xmin) limit 1) as old on true',
                      attrelid::regclass, string_agg(quote_ident(attname), ','), string_agg(case
            when attname = 'user_id' and attrelid::regclass::text in ('orders', 'payments', 'notes', 'notifications')
                then format('case when new.n <= %s / 2 then %L else new.id end', ?::int, ?::text)
            when atttypid = 'uuid'::regtype or attname in ('key', 'key_hash', 'reference', 'sku') then 'new.id'
            when attname = 'restored_at' then 'to_timestamp(new.n)'
            when not attnotnull then format('old.%I', attname)
            else format('coalesce(old.%I, %L)', attname, case typcategory
                when 'N' then '1' when 'D' then 'now' when 'A' then '{}' when 'B' then 'false' else 'EUR' end) end, ','), ?::int) as sql
        from pg_attribute join pg_type on pg_type.oid = atttypid
        where attrelid = ?::regclass and attnum > 0 and attidentity = '' group by attrelid""";

    /** One has only the work that is still to do, and the other one row. */
    private static final Set<String> NEVER_FULL = Set.of("ledger_queue", "ledger_copy");

    private record Table(String service, String name) {}

    private record Insert(Table table, String transaction) {}

    private final List<Insert> inserts = new ArrayList<>();

    @Test
    void no_list_and_no_periodic_or_per_order_statement_reads_a_whole_table(Rig rig) throws Exception {
        insert(
                rig,
                new Table("order-service", "prices"),
                "insert into prices values (gen_random_uuid(), 'book', 'EUR', 100)");
        Map<Table, Long> empty = measure(rig);
        for (Table table : empty.keySet()) {
            if (NEVER_FULL.contains(table.name())) {
                continue;
            }
            try (var connection = rig.database().connect(table.service())) {
                String fill = Sql.select(
                                connection, FILL, row -> row.text("sql"), ROWS, LARGE_CUSTOMER, ROWS, table.name())
                        .getFirst();
                insert(rig, table, fill + "; analyze " + table.name());
            }
        }
        Map<Table, Long> full = measure(rig);

        full.forEach((table, rows) ->
                System.out.printf("Rows read from %s: %s empty, %s full%n", table.name(), empty.get(table), rows));
        assertThat(full.get(new Table("order-service", "orders"))).isPositive();
        assertThat(full)
                .allSatisfy(
                        (table, rows) -> assertThat(rows).as(table.name()).isLessThan(2 * empty.get(table) + NOISE));
    }

    private void insert(Rig rig, Table table, String sql) throws SQLException {
        try (var connection = rig.database().connect(table.service());
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("set statement_timeout = 0; " + sql);
            inserts.addAll(Sql.select(
                    connection,
                    "select pg_current_xact_id()::xid::text as id",
                    row -> new Insert(table, row.text("id"))));
            connection.commit();
        }
    }

    /** Later classes order without a price list, and their audits would report the copied rows. */
    @AfterEach
    void deleteInsertedRows(Rig rig) throws SQLException {
        for (Insert insert : inserts) {
            String table = insert.table().name();
            try (var connection = rig.database().connect(insert.table().service());
                    var statement = connection.createStatement()) {
                statement.execute("set statement_timeout = 0");
                statement.execute("delete from %s where xmin = '%s'".formatted(table, insert.transaction()));
                statement.execute("vacuum analyze " + table);
            }
        }
    }

    private static Map<Table, Long> measure(Rig rig) throws Exception {
        Map<Table, Long> before = rowsRead(rig);
        String user = rig.edge("user-service")
                .post("/users", Orders.user("Ada", UUID.randomUUID() + "@example.com", "100.00"))
                .expect(201)
                .get("id")
                .asText();
        Edge orders = rig.edge("order-service");
        var placed = new ArrayList<String>();
        for (int i = 0; i < 10; i++) {
            String id = orders.post("/orders", Orders.order(user, "book", 1, "1.00", "pm_card_visa"))
                    .expect(202)
                    .get("id")
                    .asText();
            placed.add(id);
            await().until(() ->
                    orders.read("/orders/" + id).get("status").asText().equals("CONFIRMED"));
        }
        readEverything(rig, user, placed.getFirst());
        Instant end = Instant.now().plus(IDLE);
        await().until(() -> Instant.now().isAfter(end));
        Map<Table, Long> read = rowsRead(rig);
        read.replaceAll((table, rows) -> rows - before.get(table));
        return read;
    }

    /** Most lists ask for one item, so that their answers do not grow. OrdersIT has more combinations of filters. */
    private static void readEverything(Rig rig, String user, String order) throws IOException {
        String large = "userId=" + LARGE_CUSTOMER;
        String past = "from=2001-01-01&to=2001-01-02";
        String ever = "from=1970-01-01&to=2999-01-01";
        Edge orders = rig.edge("order-service");
        for (String who : List.of("", large + "&")) {
            list(
                    orders,
                    "/orders?" + who,
                    "",
                    "status=PLACED",
                    "status=CANCELLED",
                    "fulfilled=true",
                    "fulfilled=false");
            list(
                    orders,
                    "/orders?" + who,
                    "status=CONFIRMED&fulfilled=false",
                    "reference=none",
                    "waiting=REFUND",
                    past);
            list(
                    rig.edge("payment-service"),
                    "/payments?" + who,
                    "",
                    "needsSomebody=true",
                    "orderId=" + order,
                    past,
                    ever);
            list(rig.edge("notification-service"), "/notifications?" + who, "", "orderId=" + order);
        }
        // A limit above the planner's estimate for a customer must not make it read all of that customer's rows.
        rig.edge("payment-service").read("/payments?limit=200&" + large);
        rig.edge("payment-service").read("/payments?limit=200&" + large + "&" + ever);
        rig.edge("notification-service").read("/notifications?limit=200&" + large);
        rig.edge("user-service").read("/users/" + LARGE_CUSTOMER + "/notes?limit=200");
        for (String text : List.of("1.00", "100+JPY", "2001-01-01", LARGE_CUSTOMER, order, order.substring(28))) {
            list(orders, "/orders?q=" + text + "&", "", "status=CANCELLED");
        }
        list(orders, "/page/api/orders?stage=", "PLACED", "DELAYED", "FULFILLED", "REFUND", "SETTLED");
        list(orders, "/prices?", "", "sku=book");
        list(orders, "/orders/", "searches?", order + "/events?");
        list(orders, "/users/", user + "/orders?");
        Stream.of("/orders/" + order, "/orders/waiting", "/page/api/stages", "/page/api/totals?since=0")
                .forEach(orders::read);
        list(rig.edge("payment-service"), "/payments/refunds?", past);
        rig.edge("payment-service").text("/payments/export?" + past);
        list(rig.edge("user-service"), "/users", "?", "?email=nobody@example.com", "/" + LARGE_CUSTOMER + "/notes?");
        rig.edge("user-service").read("/users/" + user + "/export");
    }

    private static void list(Edge service, String beginning, String... endings) {
        for (String ending : endings) {
            service.read((beginning + ending + "&limit=1").replaceAll("([?&])&", "$1"));
        }
    }

    private static Map<Table, Long> rowsRead(Rig rig) throws SQLException {
        var read = new HashMap<Table, Long>();
        for (String service : rig.names()) {
            try (var connection = rig.database().connect(service)) {
                Sql.select(
                                connection,
                                READ,
                                row -> Map.entry(new Table(service, row.text("relname")), row.number("rows")),
                                new Sql.Values("text", Schema.TABLES.toArray()))
                        .forEach(it -> read.put(it.getKey(), it.getValue()));
            }
        }
        return read;
    }
}
