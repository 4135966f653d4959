package dev.warren.orders.page;

import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.CustomerTurns;
import dev.warren.edge.security.Roles;
import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Condition;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Counts and lists the orders at the nodes of the saga map. Customers get only their own orders. */
@Hidden
@Controller("/page/api")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class MapController {

    /** Reads only the unsettled orders, through their two partial indexes. */
    private static final String COUNTS = "select %s from orders"
                    .formatted(Stage.WAITING.stream()
                            .map(it ->
                                    "count(*) filter (where %1$s) as %2$s_count, min(updated_at) filter (where %1$s) as %2$s_since"
                                            .formatted(it.condition, it))
                            .collect(Collectors.joining(", ")))
            + " where (deadline is not null or outstanding <> 'NOTHING') and ";

    private static final String TOTALS = Stage.PASSED.stream()
            .map(it -> "count(*) filter (where %s) as %s".formatted(it.condition, it))
            .collect(Collectors.joining(", ", "select ", " from orders where "));

    private static final int UUID_TIME_SHIFT = 16;

    private final Orders orders;
    private final DataSource database;
    private final Clock clock;
    private final CustomerTurns turns;

    MapController(Orders orders, DataSource database, Clock clock, CustomerTurns turns) {
        this.turns = turns;
        this.clock = clock;
        this.orders = orders;
        this.database = database;
    }

    /** @param since the oldest change among these orders; null if there are none */
    @Introspected
    record Count(Stage stage, long orders, @Nullable Instant since) {}

    @Introspected
    record Counts(List<Count> stages) {}

    @Get("/stages")
    Counts stages(Caller caller) throws SQLException {
        Condition visible = OrderFilter.ownedBy(caller.only()).unsettled().condition();
        return Sql.select(
                        database,
                        COUNTS + visible.sql(),
                        row -> {
                            var stages = new ArrayList<Count>();
                            for (Stage stage : Stage.WAITING) {
                                stages.add(new Count(stage, row.number(stage + "_count"), row.time(stage + "_since")));
                            }
                            return new Counts(stages);
                        },
                        visible.values().toArray())
                .getFirst();
    }

    /**
     * Counts the orders that were placed on the caller's current day, by their stage.
     *
     * @param since the start of that day, in milliseconds since 1970
     */
    @Get("/totals")
    Map<Stage, Long> totals(@QueryValue long since, Caller caller) throws SQLException {
        // Limits the rows that a caller can have counted. A day has at most 25 hours.
        long now = clock.millis();
        long from = Math.clamp(since, now - Duration.ofHours(25).toMillis(), now);
        Condition visible = OrderFilter.ownedBy(caller.only())
                .between(new UUID(from << UUID_TIME_SHIFT, 0), null)
                .condition();
        return Sql.select(
                        database,
                        TOTALS + visible.sql(),
                        row -> {
                            var totals = new EnumMap<Stage, Long>(Stage.class);
                            for (Stage stage : Stage.PASSED) {
                                totals.put(stage, row.number(stage.name()));
                            }
                            return totals;
                        },
                        visible.values().toArray())
                .getFirst();
    }

    /** One line of goods. */
    @Introspected
    record Item(String sku, int quantity) {}

    /**
     * A line of the page's order lists. Customers read it too, so it names no approver.
     *
     * @param waitingFor {@code approval}, {@code customer} or {@code bank}, which the stage does not show, or null
     */
    @Introspected
    record Line(
            OrderId id,
            UserId userId,
            List<Item> items,
            Money total,
            @Nullable String reference,
            Stage stage,
            @Nullable String waitingFor,
            @Nullable CancellationReason reason,
            boolean cancelledByStaff,
            @Nullable String refusalCode,
            Instant placedAt,
            boolean hasShipments) {

        static Line of(Order order) {
            var placed = order.purchase().placed();
            var refusal = order instanceof Order.Cancelled cancelled ? cancelled.refusal() : null;
            return new Line(
                    order.id(),
                    placed.userId(),
                    order.purchase().lines().stream()
                            .filter(it -> it.kind() == OrderLine.Kind.GOODS)
                            .map(it -> new Item(Objects.requireNonNull(it.sku()), it.quantity()))
                            .toList(),
                    placed.total(),
                    order.purchase().reference(),
                    Stage.of(order).getFirst(),
                    waitingFor(order),
                    order instanceof Order.Cancelled cancelled ? cancelled.reason() : null,
                    order instanceof Order.Cancelled cancelled && cancelled.byStaff(),
                    refusal == null ? null : refusal.code(),
                    order.progress().placedAt(),
                    !order.history().shipments().isEmpty());
        }

        private static @Nullable String waitingFor(Order order) {
            if (order instanceof Order.AwaitingPayment it && it.delay() != null) {
                return it.delay().party();
            }
            return order instanceof Order.AwaitingApproval ? "approval" : null;
        }
    }

    @Get("/orders")
    Page<Line> orders(
            @QueryValue(defaultValue = "PLACED") Stage stage,
            @Nullable @QueryValue String from,
            @Nullable @QueryValue String to,
            @Nullable @QueryValue String zone,
            PageRequest page,
            Caller caller)
            throws SQLException {
        Days days = Days.between(from, to, Days.zone(zone));
        OrderFilter which = stage.narrow(OrderFilter.ownedBy(caller.only())).between(days.first(), days.end());
        return turns.run(
                caller, () -> orders.page(which, page.after(), page.limit()).map(Line::of));
    }
}
