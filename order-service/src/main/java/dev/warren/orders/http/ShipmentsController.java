package dev.warren.orders.http;

import static dev.warren.orders.http.ChangeRequests.KEY;
import static dev.warren.orders.http.ChangeRequests.required;
import static dev.warren.orders.placing.OrderRequest.PRESENT;

import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderLines;
import dev.warren.events.Tracking;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import dev.warren.orders.shipping.ShippingHold;
import dev.warren.orders.shipping.ShippingHolds;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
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
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Ships orders. A command returns once it is stored. */
@Controller("/orders")
@Secured({Roles.OPERATOR, Roles.WAREHOUSE})
@ExecuteOn(TaskExecutors.BLOCKING)
class ShipmentsController {

    private final ChangeRequests requests;
    private final ShippingHolds holds;

    ShipmentsController(ChangeRequests requests, ShippingHolds holds) {
        this.requests = requests;
        this.holds = holds;
    }

    /**
     * A shipment.
     *
     * @param trackingUrl an absolute HTTP or HTTPS URL
     * @param items the units in the shipment; all open units if omitted
     * @param expectedVersion the {@code version} that the order must have; required with {@code items} or
     *     {@code despiteHold}, and once the order has a shipment, a return, a cancelled unit or a changed address
     * @param despiteHold the order's {@code shippingHold}, to ship it anyway; only for operators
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

            @Nullable Long expectedVersion,
            @Nullable ShippingHold despiteHold) {

        static final NewShipment EMPTY = new NewShipment(null, null, null, null, null, null);
    }

    /**
     * The tracking data of a shipment. A field that is omitted is removed, but one must remain.
     *
     * @param trackingUrl an absolute HTTP or HTTPS URL
     * @param expectedVersion the {@code version} that the order must have
     */
    @Introspected
    record NewTracking(
            @Nullable @Schema(minLength = 1, maxLength = 64) String carrier,

            @Nullable @Schema(minLength = 1, maxLength = 128)
            String trackingNumber,

            @Nullable @Schema(minLength = 1, maxLength = 2000)
            String trackingUrl,

            @Nullable Long expectedVersion) {}

    /**
     * Ships a confirmed order or some of its units, which ends the customer's right to cancel it. Hand over the goods
     * only after this request has succeeded. With any field, it records a shipment, and the customer gets an email.
     * Without a body, or with an empty object, it ships all open units and sends no email. A request with items needs
     * an idempotency key.
     *
     * <p>Only its key makes a request a repetition, which has no further effect. A key belongs to one order, and never
     * expires. A request without a body, a key or a version can also be repeated. To state a version without recording
     * a shipment, use {@code If-Match}.
     *
     * <p>An order can have 50 shipments, and a request without a body still ships the rest after that. While
     * payment-service is unavailable, a paid order cannot be shipped, and the response is 503.
     */
    @Post("/{id}/fulfill")
    @Idempotent
    @UnlessChanged
    @Secured({Roles.OPERATOR, Roles.WAREHOUSE})
    @ApiResponse(
            responseCode = "202",
            description = "The units are marked as shipped. The order is fulfilled if none remain open.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, is fulfilled already, has another version (`ORDER_CHANGED`),"
                    + " needs a version (`VERSION_REQUIRED`) or has fewer open units (`TOO_MANY_UNITS`),"
                    + " its payment has gone back or is disputed (`SHIPPING_HOLD`), or a service"
                    + " must be upgraded first (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> fulfillOrder(
            HttpRequest<?> http, String id, Caller caller, @Body @Nullable @Valid NewShipment body)
            throws SQLException {
        Order order = requests.find(id, caller);
        NewShipment asked = Objects.requireNonNullElse(body, NewShipment.EMPTY);
        var submission = ChangeRequests.submission(http, IdempotencyKeys.of(http), asked.expectedVersion(), caller);
        boolean isBare = asked.equals(NewShipment.EMPTY);
        Change command = isBare ? new FulfillOrder(order.id(), submission) : ship(order, asked, submission, caller);
        return requests.run(order, command, caller, isBare ? "a fulfillment" : "a shipment", () -> {
            holds.requireNone(order, asked.despiteHold());
            return command;
        });
    }

    private static Ship ship(Order order, NewShipment body, Submission submission, Caller caller) {
        var tracking = new Tracking(body.carrier(), body.trackingNumber(), body.trackingUrl());
        List<Units> items = body.items() == null ? null : UnitsRequest.toUnits(body.items());
        if (items != null) {
            required(
                    KEY,
                    submission.key(),
                    "with items, so that a retry ships nothing twice. Choose one key for each shipment");
            ChangeRequests.requireVersion(submission, "with items. Send the version of the order");
        }
        if (body.despiteHold() != null) {
            ChangeRequests.requireOperator(caller, "despiteHold");
            ChangeRequests.requireVersion(submission, "with despiteHold. Send the version of the order");
        }
        return new Ship(order.id(), items, tracking, submission);
    }

    /**
     * Replaces the carrier, the tracking number and the tracking URL of a shipment. The customer gets another email,
     * unless the values are the same.
     *
     * <p>A change publishes {@code order.shipment-corrected.v1}. The units of a shipment cannot be changed.
     */
    @Put("/{id}/shipments/{number}")
    @UnlessChanged
    @Secured({Roles.OPERATOR, Roles.WAREHOUSE})
    @ApiResponse(
            responseCode = "202",
            description = "The shipment has the new values.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order has another version (`ORDER_CHANGED`), or a service must be upgraded first"
                    + " (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> correctShipment(
            HttpRequest<?> http, String id, int number, Caller caller, @Body NewTracking body) throws SQLException {
        Order order = requests.find(id, caller);
        if (!caller.isOperator() && !(order instanceof Order.Confirmed)) {
            // The warehouse sees only confirmed orders.
            throw ProblemException.notFound("order", id);
        }
        var tracking = new Tracking(body.carrier(), body.trackingNumber(), body.trackingUrl());
        var submission = ChangeRequests.submission(http, null, body.expectedVersion(), caller);
        var command = new CorrectShipment(order.id(), number, tracking, submission);
        return requests.run(order, command, caller, "a correction of shipment " + number);
    }
}
