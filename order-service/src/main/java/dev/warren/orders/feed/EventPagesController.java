package dev.warren.orders.feed;

import dev.warren.edge.feed.EventPage;
import dev.warren.edge.feed.Feed;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import org.jspecify.annotations.Nullable;

/** Serves the feed's events in pages. The path is below {@code /orders}, so that it hides no added service's route. */
@Controller("/orders/events")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
@ExecuteOn(TaskExecutors.BLOCKING)
class EventPagesController {

    private final Feed feed;

    EventPagesController(Feed feed) {
        this.feed = feed;
    }

    /**
     * Lists the events of all services that follow a position, oldest first. It returns what the live feed would send
     * to the caller. Repeat the request with the returned position while {@code more} is true, even if a page is empty.
     *
     * <p>A page ends before its limit after 1 MB of events, or once up to 2,000 entries of the journal are read. It is
     * empty if none of those entries matches.
     *
     * @param after the position of the previous page, or the id of a server-sent event of the live feed, which is not
     *     the id of its CloudEvent. Omit it to begin with the oldest retained event
     * @param types a comma-separated list of event types: {@code order.placed.v2} for one version, {@code order.placed}
     *     for all versions, or a wildcard such as {@code order.*}. An entry that can match no new event is refused
     * @param subject only events whose subject is this id
     * @param order only events that belong to the order with this id
     */
    @Get
    @ApiResponse(responseCode = "200", description = "The next events.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "410",
            description = "The journal no longer has the position, so events may be missing.")
    EventPage eventPage(
            @Nullable @QueryValue String after,
            @Nullable @QueryValue String types,
            @Nullable @QueryValue String subject,
            @Nullable @QueryValue String order,
            @Nullable @QueryValue String limit,
            Caller caller)
            throws InterruptedException {
        Selection selection = EventsController.selection(types, subject, order, caller);
        return feed.page(after, selection, PageRequest.parse(limit, null).limit());
    }
}
