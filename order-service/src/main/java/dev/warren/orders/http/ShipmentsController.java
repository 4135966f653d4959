package dev.warren.orders.http;

import static dev.warren.orders.http.AmendmentRequests.KEY;
import static dev.warren.orders.http.AmendmentRequests.required;
import static dev.warren.orders.placing.OrderRequest.PRESENT;

import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderLines;
import dev.warren.events.Tracking;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.shipping.ShippingHolds;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Ships orders. A command returns once it is stored. */
@Controller("/orders")
@Secured({Roles.OPERATOR, Roles.WAREHOUSE})
@ExecuteOn(TaskExecutors.BLOCKING)
class ShipmentsController {

    private final AmendmentRequests requests;
    private final ShippingHolds holds;

    ShipmentsController(AmendmentRequests requests, ShippingHolds holds) {
        this.requests = requests;
        this.holds = holds;
    }

    /**
     * A shipment.
     *
     * @param trackingUrl an absolute HTTP or HTTPS URL
     * @param items the units in the shipment; all open units if omitted
     * @param expectedVersion the {@code version} that the order must have; required with {@code items}
     */
    @Introspected
    record NewShipment(
            @Nullable @Schema(minLength = 1, maxLength = 64) String carrier,

            @Nullable @Schema(minLength = 1, maxLength = 128)
            String trackingNumber,

            @Nullable @Schema(minLength = 1, maxLength = 2000)
            String trackingUrl,

            @Nullable @Size(min = 1, max = OrderLines.MOST_LINES)
            List<@NotNull(message = PRESENT) @Valid UnitsRequest> items,

            @Nullable Long expectedVersion) {

        static final NewShipment EMPTY = new NewShipment(null, null, null, null, null);
    }

    /**
     * The tracking data of a shipment. A field that is omitted is removed, but one must remain.
     *
     * @param trackingUrl an absolute HTTP or HTTPS URL
     */
    @Introspected
    record NewTracking(
            @Nullable @Schema(minLength = 1, maxLength = 64) String carrier,

            @Nullable @Schema(minLength = 1, maxLength = 128)
            String trackingNumber,

            @Nullable @Schema(minLength = 1, maxLength = 2000)
            String trackingUrl) {}

    /**
     * Ships a confirmed order or some of its units, which ends the customer's right to cancel it. Hand over the goods
     * only after this request has succeeded. With any field, it records a shipment, and the customer gets an email.
     * Without a body, or with an empty object, it ships all open units and sends no email. A request with items needs
     * an idempotency key. Repeating a request has no further effect.
     *
     * <p>A key belongs to one order, and never expires. A request with another key is never a repetition. Without a
     * key, a request that equals the last one returns 202 as long as the order is confirmed. An order can have 50
     * shipments, and a request without a body still ships the rest after that. While payment-service is unavailable, a
     * paid order cannot be shipped, and the response is 503.
     */
    @Post("/{id}/fulfill")
    @Idempotent
    @Secured({Roles.OPERATOR, Roles.WAREHOUSE})
    @ApiResponse(
            responseCode = "202",
            description = "The units are marked as shipped. The order is fulfilled if none remain open.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, has another version (`ORDER_CHANGED`) or has fewer open units"
                    + " (`TOO_MANY_UNITS`), its payment has gone back or is disputed (`SHIPPING_HOLD`), or a service"
                    + " must be upgraded first (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> fulfillOrder(
            HttpRequest<?> http, String id, Caller caller, @Body @Nullable @Valid NewShipment body)
            throws SQLException {
        Order order = requests.find(id, caller);
        if (body == null || body.equals(NewShipment.EMPTY)) {
            return fulfill(order, http.getHeaders().get(KEY), caller);
        }
        var tracking = new Tracking(body.carrier(), body.trackingNumber(), body.trackingUrl());
        String key = IdempotencyKeys.of(http);
        List<Units> items = body.items() == null ? null : UnitsRequest.toUnits(body.items());
        if (items != null) {
            required(KEY, key, "with items, so that a retry ships nothing twice. Choose one key for each shipment");
            required("expectedVersion", body.expectedVersion(), "with items. Send the version of the order");
        }
        var command = new Ship(order.id(), items, tracking, key, body.expectedVersion());
        return requests.run(order, command, caller, "a shipment");
    }

    private CompletionStage<HttpResponse<OrderView>> fulfill(Order order, @Nullable String key, Caller caller) {
        // Otherwise the retry of a partial shipment would ship everything if it lost its body.
        for (History.Shipment earlier : order.history().shipments()) {
            if (key != null && key.equals(earlier.request().key())) {
                throw IdempotencyKeys.reused(key, "shipment " + earlier.number());
            }
        }
        if (order.status().isOpen()) {
            // If it were confirmed before the command is handled, its payment would not have been checked.
            throw new ProblemException(HttpStatus.CONFLICT, Codes.CONFLICT, OrderSaga.cannotBeFulfilled(order));
        }
        holds.requireNone(order);
        return requests.submit(new FulfillOrder(order.id()), caller, "a fulfillment");
    }

    /**
     * Replaces the carrier, the tracking number and the tracking URL of a shipment. The customer gets another email,
     * unless the values are the same.
     *
     * <p>A change publishes {@code order.shipment-corrected.v1}. The units of a shipment cannot be changed.
     */
    @Put("/{id}/shipments/{number}")
    @Secured({Roles.OPERATOR, Roles.WAREHOUSE})
    @ApiResponse(
            responseCode = "202",
            description = "The shipment has the new values.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "A service must be upgraded first (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> correctShipment(
            String id, int number, Caller caller, @Body NewTracking body) throws SQLException {
        Order order = requests.find(id, caller);
        if (!caller.isOperator() && !(order instanceof Order.Confirmed)) {
            // The warehouse sees only confirmed orders.
            throw ProblemException.notFound("order", id);
        }
        var tracking = new Tracking(body.carrier(), body.trackingNumber(), body.trackingUrl());
        return requests.run(
                order, new CorrectShipment(order.id(), number, tracking), caller, "a correction of shipment " + number);
    }
}
