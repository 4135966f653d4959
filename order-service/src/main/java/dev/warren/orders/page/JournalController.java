package dev.warren.orders.page;

import dev.warren.edge.feed.Feed;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.orders.storage.Orders;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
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
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Returns an order's events from the journal, as far as the live feed would give them to the caller.
 *
 * <p>The page gets the JSON of each step and the events of added services from here. Only the seconds around the
 * order's known steps are read, so a later event of an added service can be missed.
 */
@Hidden
@Controller("/page/api/orders/{id}/journal")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class JournalController {

    private static final Pattern TIMES = Pattern.compile("\\d{1,10}(,\\d{1,10}){0,49}");

    private final Orders orders;
    private final Feed feed;
    private final MeterRegistry meters;
    private final Clock clock;

    JournalController(Orders orders, Feed feed, MeterRegistry meters, Clock clock) {
        this.orders = orders;
        this.feed = feed;
        this.meters = meters;
        this.clock = clock;
    }

    /**
     * @param complete false if a limit of time or size ended the reading
     * @param keptSince the journal has no older event; null if that is unknown
     */
    @Introspected
    record Found(
            List<String> events, boolean complete, @Nullable Instant keptSince) {}

    /** @param at the times at which any service knows that something happened to the order */
    @Get
    Found events(String id, @QueryValue String at, Caller caller) throws SQLException, InterruptedException {
        UUID order = Ids.parse("id", id);
        if (!TIMES.matcher(at).matches()) {
            throw ProblemException.invalid("at", null, "must be 1 to 50 comma-separated times in seconds since 1970");
        }
        if (orders.find(new OrderId(order), caller.only()).isEmpty()) {
            throw ProblemException.notFound("order", id);
        }
        List<Instant> times = Arrays.stream(at.split(","))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)))
                .toList();
        var excerpt = feed.around(times, new Selection(List.of(), Optional.empty(), Optional.of(order), caller.only()));
        return new Found(excerpt.events(), excerpt.complete(), keptSince());
    }

    /** The gauge can be minutes old, but it costs no further connection to the broker. */
    private @Nullable Instant keptSince() {
        Gauge age = meters.find("warren.journal.oldest.age").gauge();
        double seconds = age == null ? Double.NaN : age.value();
        return Double.isNaN(seconds) ? null : clock.instant().minusSeconds((long) seconds);
    }
}
