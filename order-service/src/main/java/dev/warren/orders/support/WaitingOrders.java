package dev.warren.orders.support;

import dev.warren.edge.support.Ranges;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.storage.Condition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Context;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.scheduling.annotation.Scheduled;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The orders that wait longer than usual, by cause; also as the gauge {@code warren.orders.waiting}. Blocks on the database; thread-safe. */
@Context
public final class WaitingOrders {
    private static final Logger log = LoggerFactory.getLogger(WaitingOrders.class);
    private static final String WAIT = """
            case when deadline is not null and awaiting is not null then 'APPROVAL'
                 when deadline is not null then coalesce(upper(delayed_by), case status %s end)
                 when outstanding = 'REFUND' then 'REFUND' else 'RELEASE' end""".formatted(Stream.of(OrderStatus.values())
            .filter(OrderStatus::isOpen)
            .map(it -> "when '%s' then '%s'".formatted(it, Wait.of(it)))
            .collect(Collectors.joining(" ")));
    private static final String LONG =
            "(deadline is not null and placed_at < ? or outstanding <> 'NOTHING' and updated_at < ?)";
    private static final String GROUPS = """
            select %s as wait, count(*), min(case when deadline is null then updated_at else placed_at end) as since, min(deadline) as first_end,
                coalesce(string_agg(distinct awaiting, ','), '') as approvers
            from orders where %s group by 1 order by since""".formatted(WAIT, LONG);

    private final DataSource database;
    private final Clock clock;
    private final Duration usual;
    private final Diagnosis diagnosis;
    private volatile List<Group> counted = List.of();

    /**
     * A group of orders that are waiting for the same cause. {@code GET /orders?waiting=} lists the orders.
     *
     * @param waitsFor the service or party that the orders are waiting for, as readable text
     * @param since when the oldest order started waiting
     * @param end what happens to each order if no action is taken
     * @param firstEnd the earliest deadline of these orders; null if none has a deadline
     * @param step the recommended action
     * @param resendHelps whether the recommended action is {@code POST /orders/waiting/resend}
     */
    @Introspected
    public record Group(
            Wait cause,
            long orders,
            String waitsFor,
            Instant since,
            String end,
            @Nullable Instant firstEnd,
            String step,
            boolean resendHelps) {}

    WaitingOrders(DataSource database, Clock clock, WaitSettings settings, Diagnosis diagnosis, MeterRegistry meters) {
        this.database = database;
        this.clock = clock;
        this.usual = settings.usualWait();
        this.diagnosis = diagnosis;
        for (Wait wait : Wait.values()) {
            Gauge.builder(
                            "warren.orders.waiting",
                            () -> counted.stream()
                                    .filter(it -> it.cause() == wait)
                                    .mapToLong(Group::orders)
                                    .sum())
                    .description("Number of orders that have been waiting longer than orders.usual-wait, by cause")
                    .tag("cause", wait.name())
                    .register(meters);
        }
    }

    @Scheduled(initialDelay = "15s", fixedDelay = "15s")
    void count() {
        try {
            counted = groups();
        } catch (SQLException e) {
            log.debug("Could not count waiting orders: {}", e.getMessage());
        }
    }

    /** The longest wait first. */
    public List<Group> groups() throws SQLException {
        Instant before = clock.instant().minus(usual);
        return Sql.select(
                database,
                GROUPS,
                row -> {
                    Wait wait = row.constant(Wait.class, "wait");
                    var advice = diagnosis.of(
                            wait, new TreeSet<>(List.of(row.text("approvers").split(","))));
                    return new Group(
                            wait,
                            row.number("count"),
                            advice.waitsFor(),
                            row.time("since"),
                            wait.end,
                            row.time("first_end"),
                            advice.step(),
                            advice.resendHelps());
                },
                before,
                before);
    }

    /** Those of a group, found by the indexes of the few that wait. */
    public Condition of(Wait wait) {
        Instant before = clock.instant().minus(usual);
        return Condition.of(
                "id = any(array(select id from orders where %s and %s = ?))".formatted(LONG, WAIT),
                before,
                before,
                wait);
    }

    /** Those of them that have not asked again lately. */
    public Condition silent(Wait wait) {
        return of(wait).and(Condition.of("updated_at < ?", clock.instant().minus(usual)));
    }

    /**
     * The list of waiting orders, under {@code orders}.
     *
     * @param usualWait how long an order may wait before it is listed as waiting, 1 ms to 24 h
     */
    @ConfigurationProperties("orders")
    record WaitSettings(@Bindable(defaultValue = "30s") Duration usualWait) {
        WaitSettings {
            Ranges.require("orders.usual-wait", usualWait, Duration.ofMillis(1), Duration.ofHours(24));
        }
    }
}
