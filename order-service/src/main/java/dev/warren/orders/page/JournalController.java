package dev.warren.orders.page;

import dev.warren.edge.feed.Feed;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Returns an order's events from the journal, as far as the live feed would give them to the caller. */
@Hidden
@Controller("/page/api/orders/{id}/journal")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class JournalController {

    private static final Pattern TIMES = Pattern.compile("\\d{1,10}(,\\d{1,10}){0,49}");

    private final Orders orders;
    private final Feed feed;

    JournalController(Orders orders, Feed feed) {
        this.orders = orders;
        this.feed = feed;
    }

    /** @param at the times at which any service knows that something happened to the order */
    @Get
    Feed.Excerpt events(String id, @QueryValue String at, Caller caller) throws SQLException, InterruptedException {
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
        return feed.around(times, new Selection(List.of(), Optional.empty(), Optional.of(order), caller.only()));
    }
}
