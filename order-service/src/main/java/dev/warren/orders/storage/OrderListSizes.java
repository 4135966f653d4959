package dev.warren.orders.storage;

import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/** Measures a user's orders without loading them. Blocks on the database. Thread-safe. */
@Singleton
public final class OrderListSizes {

    /** The API shows at least this many characters of an order besides its lines. */
    private static final int PER_ORDER = 350;

    /** The API shows at least this many characters more of a line than are stored, such as its amount and counts. */
    private static final int PER_LINE = 60;

    private static final int MOST_ORDERS = 25_000;

    /** The column {@code items} is another form of the exact lines, if an order has those. */
    private static final String SIZE = """
            select coalesce(sum(%s + length(lines) + %s * (cardinality(string_to_array(lines, '"quantity":')) - 1)), 0)
                as size
            from (select case when strpos(details, '"exactLines"') > 0 then details else items end as lines
                  from orders where user_id = ? limit (select %s)) as own""".formatted(PER_ORDER, PER_LINE, MOST_ORDERS);

    private final DataSource database;

    OrderListSizes(DataSource database) {
        this.database = database;
    }

    /** Returns a lower bound of the characters that all of the user's orders have in the API. */
    public long atLeast(UUID user) throws SQLException {
        return Sql.select(database, SIZE, row -> row.number("size"), user).getFirst();
    }
}
