package dev.warren.orders.http;

import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.orders.placing.CheckoutRules;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.Submission;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Cancels whole orders. A command returns once it is stored. */
@Controller("/orders")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class CancellationController {

    private final ChangeRequests requests;
    private final CheckoutRules rules;

    CancellationController(ChangeRequests requests, CheckoutRules rules) {
        this.requests = requests;
        this.rules = rules;
    }

    /**
     * A cancellation.
     *
     * @param expectedVersion the {@code version} that the order must have
     * @param refundShipped true to refund the shipped units that have not come back, too; only for operators
     * @param refundWithheld true to refund what the order's returns have withheld, too; only for operators
     */
    @Introspected
    record Cancellation(
            @Nullable Long expectedVersion,
            @Nullable Boolean refundShipped,
            @Nullable Boolean refundWithheld) {}

    /**
     * Cancels a whole order, and refunds all that remains of its payment. Repeating the request has no further effect.
     * A customer can cancel a confirmed order only until its {@code cancellableUntil}.
     *
     * <p>The request is refused if it would refund a shipped unit that has not come back, or what a return has
     * withheld, unless an operator asks for that. To cancel only the open units, enter a return. The order keeps its
     * shipments, its returns and its {@code fulfilledAt}, and shipped units do not go back into stock.
     */
    @Post("/{id}/cancel")
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The order is cancelled. Its credit is released and any payment is refunded asynchronously.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order has another version (`ORDER_CHANGED`), shipped units (`UNITS_SHIPPED`) or a return"
                    + " that withheld money (`REFUND_WITHHELD`), or the customer can no longer cancel it.")
    CompletionStage<HttpResponse<OrderView>> cancelOrder(
            HttpRequest<?> http, String id, Caller caller, @Body @Nullable Cancellation body) throws SQLException {
        Order order = requests.find(id, caller);
        Cancellation asked = Objects.requireNonNullElseGet(body, () -> new Cancellation(null, null, null));
        boolean refundShipped = Boolean.TRUE.equals(asked.refundShipped());
        boolean refundWithheld = Boolean.TRUE.equals(asked.refundWithheld());
        if (refundShipped || refundWithheld) {
            ChangeRequests.requireOperator(caller, refundShipped ? "refundShipped" : "refundWithheld");
        }
        Submission submission = ChangeRequests.submission(http, null, asked.expectedVersion(), caller);
        Change command = caller.only().isPresent()
                ? new CancelOwnOrder(order.id(), rules.cancellationWindow(), submission)
                : new CancelOrder(order.id(), refundShipped, refundWithheld, submission);
        return requests.run(order, command, caller, "a cancellation");
    }
}
