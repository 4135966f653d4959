package dev.warren.orders.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.MigratedDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.OrderStatus;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class OrdersIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final String CONFIRMED = """
            insert into orders (id, user_id, items, total_minor, currency, payment_method, placed_at, status, sequence, updated_at)
            select lpad(to_hex(n), 32, '0')::uuid, md5('user')::uuid, '[]', 100, 'EUR', 'pm_card_visa', now(), 'CONFIRMED', 3, now()
            from generate_series(1, 5000) n;
            analyze orders""";

    /** The driver prepares a statement at its fifth use, and the server settles on one plan for all values five uses later. */
    private static final int OFTEN = 20;

    @Test
    void a_status_that_no_order_has_is_listed_without_reading_the_others_however_often() throws SQLException {
        // Plans and counts are those of one session.
        DATABASE.setMaximumPoolSize(1);
        DATABASE.executeAsOwner(CONFIRMED);
        var placed = new Orders.Which(Optional.empty(), Optional.empty(), Optional.of(OrderStatus.PLACED));
        var orders = new Orders(DATABASE);
        long before = ordersRead();

        for (int asked = 0; asked < OFTEN; asked++) {
            assertThat(orders.page(placed, Optional.empty(), 1)).isEmpty();
        }

        assertThat(ordersRead() - before).isLessThan(100);
    }

    /** The older half of the orders shares a reference, and the newer half belongs to one customer. */
    @ParameterizedTest
    @CsvSource({"shared, , 2", "shared, 7, 2", "shared, 1000, 0", "cart-2001, , 1", "cart-2001, 1000, 1", "cart, , 0"})
    void a_reference_is_found_without_reading_other_orders(String reference, Integer customer, int found)
            throws SQLException {
        DATABASE.setMaximumPoolSize(1);
        DATABASE.executeAsOwner("""
                insert into orders (id, user_id, reference, items, total_minor, currency, payment_method, placed_at, status, sequence, updated_at)
                select lpad(to_hex(n), 32, '0')::uuid, lpad(to_hex(case when n > 2000 then 1000 else n % 1000 end), 32, '0')::uuid,
                    case when n > 2000 then 'cart-' || n else 'shared' end,
                    '[{"sku":"TEA","quantity":1,"unitPrice":{"amount":"1.00","currency":"EUR"}}]', 100, 'EUR', 'pm_card_visa', now(), 'CONFIRMED', 3, now()
                from generate_series(1, 4000) n;
                analyze orders""");
        var owner = Optional.ofNullable(customer).map(it -> new UUID(0, it));
        var which = new Orders.Which(owner, Optional.empty(), Optional.empty()).condition();
        long before = ordersRead();

        for (int asked = 0; asked < OFTEN; asked++) {
            assertThat(new Orders(DATABASE).pageOfReference(reference, which, Optional.empty(), 2))
                    .hasSize(found);
        }

        assertThat(ordersRead() - before).isLessThan(10 * OFTEN);
    }

    private static long ordersRead() throws SQLException {
        Sql.select(DATABASE, "select pg_stat_force_next_flush()", row -> true);
        return Sql.select(
                        DATABASE,
                        "select seq_tup_read + idx_tup_fetch as rows from pg_stat_user_tables where relname = 'orders'",
                        row -> row.number("rows"))
                .getFirst();
    }
}
