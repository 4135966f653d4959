package dev.warren.orders.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.shipping.ShippingHolds;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.sql.SQLException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ships orders. A command returns once it is stored. */
@Controller("/orders")
@Secured(Roles.OPERATOR)
class ShipmentsController {

    private static final Logger log = LoggerFactory.getLogger(ShipmentsController.class);

    private final Commands<OrderInput, Order> commands;
    private final Orders orders;
    private final OrderViews views;
    private final ShippingHolds holds;

    ShipmentsController(Commands<OrderInput, Order> commands, Orders orders, OrderViews views, ShippingHolds holds) {
        this.commands = commands;
        this.orders = orders;
        this.views = views;
        this.holds = holds;
    }

    /**
     * Marks a confirmed order as fulfilled, which ends the customer's right to cancel it. Ship the goods only after
     * this request has succeeded. Repeating it has no further effect.
     */
    @Post("/{id}/fulfill")
    @Consumes(MediaType.ALL)
    @Secured(Roles.OPERATOR)
    @ApiResponse(responseCode = "202", description = "The order is marked as fulfilled.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, or its payment has gone back or is disputed (`SHIPPING_HOLD`).")
    @ExecuteOn(TaskExecutors.BLOCKING)
    CompletionStage<HttpResponse<OrderView>> fulfillOrder(String id, Caller caller) throws SQLException {
        var order = new OrderId(Ids.parse("id", id));
        Order checked =
                orders.find(order, caller.only()).orElseThrow(() -> ProblemException.notFound("order", id));
        if (checked.status().isOpen()) {
            // If it were confirmed before the command is handled, its payment would not have been checked.
            throw new ProblemException(HttpStatus.CONFLICT, Codes.CONFLICT, OrderSaga.cannotBeFulfilled(checked));
        }
        holds.requireNone(checked);
        return commands.submit(new FulfillOrder(order)).thenApply(fulfilled -> {
            if (fulfilled == null) {
                throw ProblemException.notFound("order", id);
            }
            log.info("Staff action by {}: a fulfillment for order {}", caller.name(), order);
            return HttpResponse.accepted().body(views.withoutHold(fulfilled, caller));
        });
    }
}
