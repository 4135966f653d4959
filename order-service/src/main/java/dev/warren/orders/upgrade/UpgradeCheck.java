package dev.warren.orders.upgrade;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the settings without which this release could stop the checkout of an existing shop. order-service runs it before
 * it migrates, and the launchers before they replace a service, so it works on the tables of every release, and on none.
 *
 * @param hasBackendOnly whether {@code orders.backend-only} is set, to either value
 * @param chargesHaveRates as in {@link UpgradeSettings}
 */
public record UpgradeCheck(boolean isSecured, boolean hasBackendOnly, boolean chargesHaveRates) {

    public static final String BACKEND_ONLY = "ORDERS_BACKEND_ONLY";
    public static final String CHARGES_HAVE_RATES = "ORDERS_CHARGES_HAVE_RATES";

    private static final String CHOOSE_WHO_ORDERS = """
            This secured shop has orders from a release that let customers' tokens place orders by default. Set \
            ORDERS_BACKEND_ONLY=true if your backend places all orders, or ORDERS_BACKEND_ONLY=false if customers \
            order with their own tokens.""";

    private static final String CONFIRM_RATES = """
            Order %s is the latest with a shipping or fee charge beside taxed lines, and that charge has no taxRate. \
            This release refuses such orders. Make your backend send the rate, or "0" for an exemption, and confirm \
            that with ORDERS_CHARGES_HAVE_RATES=true.""";

    private static final String HAS_COLUMN =
            "select from pg_attribute where attrelid = to_regclass(?) and attname::text = ?";

    /** In pages, because a shop without such orders would exceed the statement timeout. */
    private static final String CHARGES = """
            select id,
                jsonb_path_exists(lines, '$[*] ? (@.kind == "SHIPPING" || @.kind == "FEE")')
                    and jsonb_path_exists(lines, '$[*] ? (@.kind != "TAX" && @.taxRate.double() > 0)') as needs_rate,
                jsonb_path_exists(lines, '$[*] ? ((@.kind == "SHIPPING" || @.kind == "FEE") && !exists(@.taxRate))')
                    as lacks_rate
            from (select id, coalesce(details::jsonb -> 'exactLines', '[]') as lines
                  from orders where id < ? order by id desc limit 2000) page
            order by id desc""";

    private record Charges(UUID order, boolean needRate, boolean lackRate) {}

    /** Returns the check for an order-service that will start with these environment variables. */
    public static UpgradeCheck of(boolean isSecured, Map<String, String> variables) {
        return new UpgradeCheck(
                isSecured,
                !variables.getOrDefault(BACKEND_ONLY, "").isBlank(),
                Boolean.parseBoolean(variables.get(CHARGES_HAVE_RATES)));
    }

    /** Returns one line with its remedy for each missing setting. It only reads. */
    public List<String> problems(Connection orders) throws SQLException {
        boolean isMigrated = hasColumn(orders, "backend_only_upgrade", "had_orders");
        var problems = new ArrayList<String>();
        // This is asked after the upgrade too, because a setting that is lost would also stop the checkout.
        if (isSecured && !hasBackendOnly && hasEarlierOrders(orders, isMigrated)) {
            problems.add(CHOOSE_WHO_ORDERS);
        }
        if (!isMigrated && !chargesHaveRates && hasColumn(orders, "orders", "details")) {
            latestThatNeedsRate(orders)
                    .filter(Charges::lackRate)
                    .ifPresent(it -> problems.add(CONFIRM_RATES.formatted(it.order())));
        }
        return problems;
    }

    private static boolean hasEarlierOrders(Connection orders, boolean isMigrated) throws SQLException {
        return isMigrated
                ? exists(orders, "select from backend_only_upgrade where had_orders")
                : hasColumn(orders, "orders", "id") && exists(orders, "select from orders limit 1");
    }

    /** The IDs of orders ascend with their time. */
    private static Optional<Charges> latestThatNeedsRate(Connection orders) throws SQLException {
        for (var below = new UUID(-1, -1); ; ) {
            List<Charges> page = Sql.select(
                    orders,
                    CHARGES,
                    row -> new Charges(row.id("id"), row.flag("needs_rate"), row.flag("lacks_rate")),
                    below);
            Optional<Charges> latest = page.stream().filter(Charges::needRate).findFirst();
            if (latest.isPresent() || page.isEmpty()) {
                return latest;
            }
            below = page.getLast().order();
        }
    }

    private static boolean hasColumn(Connection orders, String table, String column) throws SQLException {
        return exists(orders, HAS_COLUMN, table, column);
    }

    private static boolean exists(Connection orders, String select, Object... values) throws SQLException {
        return !Sql.select(orders, select, row -> true, values).isEmpty();
    }
}
