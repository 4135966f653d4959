package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.edge.caching.Conditional;
import dev.warren.edge.caching.UnlessKnown;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.Problem;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.ProblemMapper;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.InvalidFieldException;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.orders.placing.IdempotentOrders.Placed;
import dev.warren.orders.placing.OrderRequest;
import dev.warren.orders.placing.Placing;
import dev.warren.orders.placing.Pricing;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.orders.storage.OrderEvents;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.storage.Outcomes;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Error;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.inject.Singleton;
import jakarta.validation.Valid;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.joda.money.Money;

/** Places and reads single orders. A command returns once it is stored. */
@Controller("/orders")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
class OrderController {

    private final Placing placing;
    private final Commands<OrderInput, Order> commands;
    private final Orders orders;
    private final OrderEvents events;
    private final WaitPreference waitPreference;
    private final Outcomes outcomes;
    private final OrderViews views;

    OrderController(
            Placing placing,
            Commands<OrderInput, Order> commands,
            Orders orders,
            OrderEvents events,
            WaitPreference waitPreference,
            Outcomes outcomes,
            OrderViews views) {
        this.placing = placing;
        this.commands = commands;
        this.orders = orders;
        this.events = events;
        this.waitPreference = waitPreference;
        this.outcomes = outcomes;
        this.views = views;
    }

    /**
     * Places an order, which is then processed asynchronously. Requests with the same idempotency key place at most one
     * order. The example's {@code userId} is made up: first register a user with {@code POST /users}, and use that id.
     * Otherwise the order is cancelled with the reason {@code UNKNOWN_USER}.
     *
     * <p>An order with a delivery address or a total of zero needs user-service at once. It returns 400 if the user is
     * unknown or erased, and 503 while user-service is unavailable.
     *
     * <p>A request with a known key returns the first order, even if the price list or the order's address has changed
     * since. Send it as you first did: another price, rate, charge, discount, locale or address returns 422. Names are
     * not compared.
     *
     * <p>While the shop's events are sent more slowly than they arise, the request is delayed by up to one second.
     */
    @Post
    @Idempotent
    @Parameter(name = "Prefer", in = ParameterIn.HEADER)
    @Secured({Roles.CUSTOMER, Roles.OPERATOR})
    @ApiResponse(
            responseCode = "409",
            description =
                    "An item's price differs from the price list (`price` holds the current price), or the item has"
                            + " no price.")
    @ApiResponse(
            responseCode = "202",
            description = "The order is stored durably and will be processed.",
            headers = {@Header(name = "Location"), @Header(name = "Idempotent-Replayed")},
            useReturnTypeSchema = true)
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<OrderView> placeOrder(HttpRequest<?> http, Caller caller, @Body @Valid OrderRequest request) {
        caller.requireSelf("userId", request.userId().value());
        String operator = caller.isOperator() ? caller.author() : null;
        Duration wait = waitPreference.of(http.getHeaders());
        long began = System.nanoTime();
        Placed placed = placing.place(request, operator, caller.only().isPresent(), () -> IdempotencyKeys.of(http));
        Order latest = outcomes.await(placed.order(), wait.minusNanos(System.nanoTime() - began))
                .join();
        var answer =
                HttpResponse.accepted(URI.create("/orders/" + latest.id())).body(views.withoutHold(latest, caller));
        return placed.isReplay() ? answer.header("Idempotent-Replayed", "true") : answer;
    }

    record PriceProblem(@JsonUnwrapped Problem problem, Money price) {}

    /** Adds the current price to the usual fields of a problem. */
    @Error
    HttpResponse<PriceProblem> priceChanged(HttpRequest<?> http, Pricing.PriceChanged changed) {
        Problem problem = Problem.of(HttpStatus.CONFLICT, "PRICE_CHANGED", String.valueOf(changed.getMessage()))
                .at(changed.field, null)
                .about(http.getPath());
        return HttpResponse.status(HttpStatus.CONFLICT)
                .contentType(Problem.CONTENT_TYPE)
                .body(new PriceProblem(problem, changed.price));
    }

    /** Resends the request that the order is waiting on, with a new event id. */
    @Post("/{id}/resend")
    @Consumes(MediaType.ALL)
    @Secured({Roles.SUPPORT, Roles.OPERATOR})
    @ApiResponse(responseCode = "202", description = "The request will be published again.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "The order is not waiting for a reply.")
    CompletionStage<HttpResponse<OrderView>> resendRequest(String id, Caller caller) {
        return accepted(caller, id, new ResendRequest(new OrderId(Ids.parse("id", id))));
    }

    /** Returns the current state of an order. A warehouse's token finds only confirmed orders. */
    @Get("/{id}")
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER, Roles.WAREHOUSE})
    @UnlessKnown
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<OrderView> order(HttpRequest<?> http, String id, Caller caller) throws SQLException {
        Order order = own(new OrderId(Ids.parse("id", id)), caller);
        if (caller.roles().contains(Roles.WAREHOUSE) && !(order instanceof Order.Confirmed)) {
            throw unknown(id);
        }
        OrderView view = views.of(order, caller);
        return Conditional.answer(http, view.version(order), view);
    }

    /**
     * Lists the events that an order has consumed and published (its timeline), oldest first. A customer does not get
     * the answers of approvers.
     */
    @Get("/{id}/events")
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
    @ExecuteOn(TaskExecutors.BLOCKING)
    Page<OrderEventView> orderEvents(String id, PageRequest page, Caller caller) throws SQLException {
        Order order = own(new OrderId(Ids.parse("id", id)), caller);
        History authors = caller.isStaff() ? order.history() : History.NONE;
        var lines = events.of(order.id(), page.after(), caller.only().isEmpty(), page.limit() + 1);
        return Page.of(lines, page, OrderEvents.Line::position).map(it -> OrderEventView.of(it, authors));
    }

    private Order own(OrderId id, Caller caller) throws SQLException {
        return orders.find(id, caller.only()).orElseThrow(() -> unknown(id.toString()));
    }

    private CompletionStage<HttpResponse<OrderView>> accepted(Caller caller, String id, OrderInput command) {
        return commands.submit(command).thenApply(order -> {
            if (order == null) {
                throw unknown(id);
            }
            return HttpResponse.accepted().body(views.withoutHold(order, caller));
        });
    }

    private static ProblemException unknown(String id) {
        return ProblemException.notFound("order", id);
    }

    /** Reports a value that an event record rejects as a 400 response. */
    @Singleton
    static final class OrderMistakes implements ProblemMapper {

        @Override
        public Optional<ProblemException> explain(Throwable thrown) {
            return thrown instanceof InvalidFieldException it
                    ? Optional.of(ProblemException.invalid(it.field(), null, it.reason()))
                    : Optional.empty();
        }
    }
}
