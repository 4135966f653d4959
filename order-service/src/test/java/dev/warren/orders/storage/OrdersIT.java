package dev.warren.orders.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class OrdersIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    /**
     * The older half of the orders belongs to one customer, and has one reference and one total. Only the oldest of each
     * half are in the rare states, so that a scan from the newest order finds them last.
     */
    private static final String ORDERS = """
            insert into orders (id, user_id, reference, total_minor, status, outstanding, reason, deadline, fulfilled_at,
                items, currency, payment_method, placed_at, sequence, updated_at)
            select lpad(to_hex(n), 32, '0')::uuid, lpad(to_hex(case when n <= 1500 then 1 else n end), 32, '0')::uuid,
                case when n <= 1500 then 'shared' else 'cart-' || n end, case when n <= 1500 then 100 else 200 end,
                status, case status when 'CANCELLED' then phase end, case status when 'CANCELLED' then 'BY_CUSTOMER' end,
                case when status in ('PLACED', 'CREDIT_RESERVED') then now() end,
                case when status in ('CONFIRMED', 'CANCELLED') and n % 1500 > 14 then now() end,
                format('[{"sku":"TEA","quantity":%s,"unitPrice":{"amount":"1.00","currency":"EUR"}}]', (n + 1499) / 1500),
                'EUR', 'pm_card_visa', now(), 3, now()
            from generate_series(1, 3000) n,
                coalesce(case when n % 1500 < 28 then
                    ('{PLACED,CREDIT_RESERVED,RELEASE,REFUND,RELEASE_AND_REFUND,NOTHING}'::text[])[n % 7] end, 'CONFIRMED') phase,
                coalesce(substring(phase from 'PLACED|CREDIT_RESERVED|CONFIRMED'), 'CANCELLED') status;
            analyze orders""";

    private static final int LIMIT = 2;

    /** A part of a filter, and the same in plain SQL. */
    private record Part(String sql, UnaryOperator<OrderFilter> narrow) {
        Part and(Part other) {
            return new Part(sql + " and " + other.sql, it -> other.narrow.apply(narrow.apply(it)));
        }
    }

    private static final Part ANY = new Part("true", it -> it);

    private static final List<Part> KEYS = List.of(
            ANY,
            user(1),
            user(1501),
            user(1).and(user(1501)),
            reference("shared"),
            reference("cart"),
            reference("shared").and(user(1)),
            reference("shared").and(user(1501)),
            new Part("total_minor = 100", it -> it.withTotals(List.of(Money.parse("EUR 1"), Money.parse("JPY 200")))),
            new Part("deadline is not null", it -> it.among(Condition.of("deadline is not null"))).and(user(1)));

    private static final List<Part> STATES = Stream.concat(
                    Stream.of(OrderStatus.values())
                            .map(status -> new Part("status = '%s'".formatted(status), it -> it.withStatus(status))),
                    Stream.of(
                            ANY,
                            new Part("(deadline is not null or outstanding <> 'NOTHING')", OrderFilter::unsettled),
                            new Part("outstanding = 'RELEASE'", it -> it.withOutstanding(Outstanding.RELEASE)),
                            new Part("outstanding = 'REFUND'", it -> it.withOutstanding(Outstanding.REFUND))))
            .toList();

    private static final List<Part> OTHERS = List.of(
            ANY,
            new Part("fulfilled_at is null", it -> it.fulfilled(false)),
            new Part("fulfilled_at is not null", it -> it.fulfilled(true)),
            new Part("id >= '%s' and id < '%s'".formatted(id(1499), id(1502)), it -> it.between(id(1499), id(1502))));

    /** PostgreSQL plans a statement for its values at first, and may later settle on one plan for all values. */
    @ParameterizedTest
    @ValueSource(strings = {"force_custom_plan", "force_generic_plan"})
    void every_combination_of_filters_reads_only_a_few_rows_for_each_state(String plans) throws SQLException {
        // Plans and counts are those of one session.
        DATABASE.setMaximumPoolSize(1);
        DATABASE.executeAsOwner(ORDERS);
        Sql.select(DATABASE, "select set_config('plan_cache_mode', ?, false)", row -> true, plans);
        var orders = new Orders(DATABASE);

        for (Part part : combinations()) {
            List<UUID> expected = Sql.select(
                    DATABASE,
                    "select id from orders where %s order by id desc limit %s".formatted(part.sql(), LIMIT),
                    row -> row.id("id"));
            long before = rowsRead();

            assertThat(orders.page(part.narrow().apply(OrderFilter.ALL), Optional.empty(), LIMIT)
                            .items())
                    .as(part.sql())
                    .map(it -> it.id().value())
                    .isEqualTo(expected);
            assertThat(rowsRead() - before).as(part.sql()).isLessThan(100);
        }
    }

    private static List<Part> combinations() {
        return KEYS.stream()
                .flatMap(it -> STATES.stream().map(it::and))
                .flatMap(it -> OTHERS.stream().map(it::and))
                .toList();
    }

    private static Part user(int number) {
        return new Part("user_id = '%s'".formatted(id(number)), it -> it.ofUsers(List.of(id(number))));
    }

    private static Part reference(String reference) {
        return new Part("reference = '%s'".formatted(reference), it -> it.withReference(reference));
    }

    private static UUID id(int number) {
        return new UUID(0, number);
    }

    private static long rowsRead() throws SQLException {
        Sql.select(DATABASE, "select pg_stat_force_next_flush()", row -> true);
        return Sql.select(DATABASE, """
                        select pg_stat_get_tuples_returned('orders'::regclass) + sum(pg_stat_get_tuples_returned(indexrelid)) as rows
                        from pg_index where indrelid = 'orders'::regclass""", row -> row.number("rows")).getFirst();
    }
}
