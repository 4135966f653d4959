package dev.warren.orders.http;

import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.CustomerTurns;
import dev.warren.edge.security.Roles;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.messaging.NonRetryableException;
import dev.warren.orders.placing.OrderRequest;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.shipping.ShippingHolds;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.support.Finding;
import dev.warren.orders.support.Searches;
import dev.warren.orders.support.Wait;
import dev.warren.orders.support.WaitingOrders;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists and searches orders, and resends the requests of waiting ones. */
@Controller("/orders")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class OrderListsController {
    private static final int MOST_RESENT = 500;

    private final Orders orders;
    private final OrderViews views;
    private final ShippingHolds holds;
    private final Finding finding;
    private final Searches searches;
    private final WaitingOrders waitingOrders;
    private final Commands<OrderInput, Order> commands;
    private final CustomerTurns turns;

    OrderListsController(
            Orders orders,
            OrderViews views,
            ShippingHolds holds,
            Finding finding,
            Searches searches,
            WaitingOrders waitingOrders,
            Commands<OrderInput, Order> commands,
            CustomerTurns turns) {
        this.orders = orders;
        this.views = views;
        this.holds = holds;
        this.finding = finding;
        this.searches = searches;
        this.waitingOrders = waitingOrders;
        this.commands = commands;
        this.turns = turns;
    }

    /**
     * Lists the orders that the caller may see, optionally filtered by user, status, days, fulfillment or reference.
     * The warehouse's role can list only the orders that are still to be shipped.
     *
     * <p>A search with {@code q} takes the beginning of an email address, or the beginning of each word of a name.
     * Punctuation can be left out, and so can accents if the database uses UTF-8. A name with more than 200 matching
     * users finds only those with exactly that name, and returns 400 if they are none or still too many. A part of an
     * order id needs four characters, or six if all are digits. Amounts and dates look like {@code 64.40}, {@code 64,40
     * EUR}, {@code 2026-12-24}, {@code 24.12.2026} or {@code Dec 24, 2026}. A reference may follow a {@code #}.
     * Without an exact match, it may have another case, or be the last four or more characters. Its
     * matches come last, and only if the first page has room, so use the parameter {@code reference} to get them all.
     *
     * <p>A search by name or email address needs user-service, and one by a payment's id or reference needs
     * payment-service. The list of orders to ship needs payment-service too.
     *
     * @param q a search text, for the support and operator roles only: an email address, a name, an amount, a date, a
     *     payment reference, the id of an order, user, payment or notification, the start or end of an order id, or an
     *     order's reference. Every search is recorded in the audit log
     * @param zone the time zone of {@code from}, {@code to} and a date in {@code q}, such as {@code Europe/Berlin}; UTC
     *     if omitted
     * @param from only orders that were placed on this day or later
     * @param to only orders that were placed on this day or earlier
     * @param fulfilled only orders that have a {@code fulfilledAt}, or only those without. The orders that are still to
     *     be shipped are {@code status=CONFIRMED&fulfilled=false}, which leaves out those with a {@code shippingHold}
     * @param waiting only orders that have been waiting longer than usual for this cause
     * @param reference only orders with exactly this reference
     */
    @Get
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER, Roles.WAREHOUSE})
    Page<OrderView> orders(
            @Nullable @QueryValue String userId,
            @Nullable @QueryValue OrderStatus status,
            @Nullable @QueryValue String q,
            @Nullable @QueryValue String zone,
            @Nullable @QueryValue Wait waiting,
            @Nullable @QueryValue @Schema(format = "date") String from,
            @Nullable @QueryValue @Schema(format = "date") String to,
            @Nullable @QueryValue Boolean fulfilled,
            @Nullable @QueryValue @Schema(pattern = ApprovalEvent.REFERENCE) String reference,
            PageRequest page,
            Caller caller)
            throws SQLException {
        boolean isToShip = status == OrderStatus.CONFIRMED && Boolean.FALSE.equals(fulfilled);
        if (caller.isWarehouse() && (!isToShip || q != null || userId != null || waiting != null)) {
            throw new ProblemException(
                    HttpStatus.FORBIDDEN,
                    "FORBIDDEN",
                    "the warehouse role can list only the orders that are to be shipped; send"
                            + " status=CONFIRMED&fulfilled=false, without q, userId and waiting");
        }
        ZoneId timeZone = Days.zone(zone);
        var which = OrderFilter.ownedBy(caller.only());
        if (userId != null) {
            which = which.ofUsers(List.of(Ids.parse("userId", userId)));
        }
        Days days = Days.between(from, to, timeZone);
        which = which.between(days.first(), days.end());
        if (status != null) {
            which = which.withStatus(status);
        }
        if (fulfilled != null) {
            which = which.fulfilled(fulfilled);
        }
        if (waiting != null) {
            which = which.among(waitingOrders.of(waiting));
        }
        if (reference != null && !reference.matches(ApprovalEvent.REFERENCE)) {
            throw ProblemException.invalid(
                    "reference", reference, OrderRequest.REFERENCE_RULE + SafeValues.butWas("reference", reference));
        }
        OrderFilter filter = reference == null ? which : which.withReference(reference);
        if (q == null) {
            ShippingHolds.Source source = (below, limit) -> orders.page(filter, below, limit);
            return turns.run(caller, () -> {
                var rows = isToShip ? holds.withoutHeld(source, page) : source.page(page.after(), page.limit());
                return view(rows, isToShip, caller);
            });
        }
        if (!caller.isStaff()) {
            throw new ProblemException(
                    HttpStatus.FORBIDDEN,
                    "FORBIDDEN",
                    "the q parameter requires the support or operator role; omit it to list "
                            + (caller.only().isEmpty() ? "all" : "your own") + " orders");
        }
        Page<Order> found = finding.find(q, timeZone, filter, page, caller);
        return view(
                isToShip ? new Page<>(holds.withoutHeld(found.items()), found.nextCursor()) : found, isToShip, caller);
    }

    private Page<OrderView> view(Page<Order> page, boolean isToShip, Caller caller) {
        return isToShip ? page.map(it -> views.withoutHold(it, caller)) : views.of(page, caller);
    }

    /**
     * Lists the audit log of searches: who searched, and which orders were returned.
     *
     * <p>The log does not have the search text. Its entries are deleted after {@code orders.search-retention}.
     */
    @Get("/searches")
    @Secured(Roles.OPERATOR)
    Page<Searches.Searched> searches(PageRequest page) throws SQLException {
        return searches.page(page);
    }

    /**
     * Lists the orders that have been waiting longer than usual, grouped by cause, longest wait first.
     *
     * <p>An open order is listed once it is older than {@code orders.usual-wait}. A cancelled order is listed if it
     * waits for its credit release or refund, and has not changed for that long.
     */
    @Get("/waiting")
    Page<WaitingOrders.Group> waitingOrders() throws SQLException {
        return Page.all(waitingOrders.groups());
    }

    /** @param more whether more orders are waiting; repeat the call to resend their requests */
    @Introspected
    record Resent(int orders, boolean more) {}

    /**
     * Resends the pending request of up to 500 orders that are waiting for the given cause. Orders that have changed
     * within {@code orders.usual-wait} are skipped.
     */
    @Post("/waiting/resend")
    @Consumes(MediaType.ALL)
    CompletionStage<Resent> resendRequests(@QueryValue Wait cause) throws SQLException {
        var ids = orders.ids(waitingOrders.silent(cause), MOST_RESENT + 1);
        var asked = ids.stream().limit(MOST_RESENT).map(this::resend).toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked).thenApply(done -> new Resent(asked.length, ids.size() > MOST_RESENT));
    }

    /** An order that has received its reply in the meantime refuses the command, which is no failure. */
    private CompletableFuture<Boolean> resend(UUID id) {
        return commands.submit(new ResendRequest(new OrderId(id)))
                .thenApply(order -> true)
                .exceptionallyCompose(failure -> failure.getCause() instanceof NonRetryableException
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
    }
}
