package dev.warren.orders.http;

import static dev.warren.orders.http.ChangeRequests.KEY;
import static dev.warren.orders.http.ChangeRequests.required;
import static dev.warren.orders.placing.OrderRequest.PRESENT;

import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderLines;
import dev.warren.events.Provider;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.Rejection;
import dev.warren.orders.saga.Returns;
import dev.warren.orders.shipping.HoldRules;
import dev.warren.orders.shipping.ShippingHolds;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Takes shipped units back, and cancels single units. A command returns once it is stored. */
@Controller("/orders")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class ReturnsController {

    private final ChangeRequests requests;
    private final ShippingHolds holds;
    private final Provider provider;

    ReturnsController(ChangeRequests requests, ShippingHolds holds, Provider provider) {
        this.requests = requests;
        this.holds = holds;
        this.provider = provider;
    }

    /**
     * A return, or a cancellation of single units.
     *
     * @param items the units of goods, and any line for shipping or a fee that is refunded too
     * @param restock whether the units can be sold again
     * @param shipped true to return shipped units, and false to cancel open ones; required if a line is partly shipped
     * @param refund what to refund, from zero to the units' worth, which is the default; required once money has gone
     *     back without naming units; only for operators
     * @param expectedUnassigned the {@code unassigned} that the payment must have. Send it with {@code refund}, because
     *     a refund by amount does not change the order's version
     * @param expectedVersion the {@code version} that the order must have; required, unless {@code If-Match} has it
     */
    @Introspected
    record NewReturn(
            @NotNull(message = PRESENT) @Size(min = 1, max = OrderLines.MOST_LINES)
            List<@NotNull(message = PRESENT) @Valid UnitsRequest> items,

            @NotNull(message = PRESENT) Boolean restock,
            @Nullable Boolean shipped,
            @Nullable Money refund,
            @Nullable Money expectedUnassigned,
            @Nullable Long expectedVersion) {}

    /**
     * The units of a return that is not entered yet.
     *
     * @param items the units of goods, and any line for shipping or a fee
     * @param shipped true for shipped units, and false for open ones; required if a line is partly shipped
     */
    @Introspected
    record PlannedReturn(
            @NotNull(message = PRESENT) @Size(min = 1, max = OrderLines.MOST_LINES)
            List<@NotNull(message = PRESENT) @Valid UnitsRequest> items,

            @Nullable Boolean shipped) {}

    /**
     * What a return would refund.
     *
     * @param worth what was paid for the units. Less is refunded if less remains of the payment
     * @param unassigned what has gone back without naming units. Unless it is zero, the return needs {@code refund}
     */
    @Introspected
    record ReturnPreview(Money worth, Money unassigned) {}

    /**
     * Returns shipped units of a confirmed order, or cancels open ones. What was paid for them is refunded
     * asynchronously, as far as it remains of the payment. The request needs an idempotency key, and repeating it has
     * no further effect.
     *
     * <p>Shipping and fees are refunded only if their lines are named, and then in full and once. A tax line cannot be
     * named, because it is refunded with the lines that it covers. An amount that the provider cannot represent is
     * carried over to the next return, so returning every line refunds exactly the total.
     *
     * <p>A key belongs to one order, and never expires. After 50 returns, each further one must take all remaining
     * units of its lines. If nothing was shipped or withheld, the last open unit cannot be cancelled in this way: cancel
     * the order instead.
     *
     * <p>Support can only cancel open units of goods, and cannot set {@code refund}. While payment-service is
     * unavailable, a paid order can have no return, and the response is 503.
     */
    @Post("/{id}/returns")
    @Idempotent
    @Parameter(name = KEY, in = ParameterIn.HEADER, required = true)
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The return is recorded, and will be refunded.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, has another version (`ORDER_CHANGED`) or has fewer such units"
                    + " (`TOO_MANY_UNITS`), the request needs `refund` (`REFUND_REQUIRED`), the payment has other"
                    + " unassigned money (`PAYMENT_CHANGED`), or a service must be upgraded first"
                    + " (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> returnItems(
            HttpRequest<?> http, String id, Caller caller, @Body @Valid NewReturn body) throws SQLException {
        Order order = requests.find(id, caller);
        String key = required(
                KEY, IdempotencyKeys.of(http), "so that a retry refunds nothing twice. Choose one key for each return");
        var submission = ChangeRequests.submission(http, key, body.expectedVersion(), caller);
        ChangeRequests.requireVersion(submission, "in a return. Send the version of the order");
        var command = new ReturnItems(
                order.id(),
                UnitsRequest.toUnits(body.items()),
                body.restock(),
                body.shipped(),
                body.refund(),
                new ReturnTerms(provider, caller.isOperator(), null),
                submission);
        return requests.run(
                order,
                command,
                caller,
                "a return",
                () -> command.with(new ReturnTerms(provider, caller.isOperator(), unassigned(order, body))));
    }

    private Money unassigned(Order order, NewReturn body) {
        Money unassigned = holds.unassigned(order);
        HoldRules.mismatch(order, unassigned, body.expectedUnassigned()).ifPresent(reason -> {
            throw ChangeRequests.problem(reason);
        });
        return unassigned;
    }

    /** Calculates what a return would refund, and changes nothing. It is 503 while payment-service is unavailable. */
    @Post("/{id}/returns/preview")
    @ApiResponse(responseCode = "200", description = "The amounts.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, or has fewer such units (`TOO_MANY_UNITS`).")
    ReturnPreview previewReturn(String id, Caller caller, @Body @Valid PlannedReturn body) throws SQLException {
        Order order = requests.find(id, caller);
        try {
            Money worth = Returns.worth(order, UnitsRequest.toUnits(body.items()), body.shipped(), provider);
            return new ReturnPreview(worth, holds.unassigned(order));
        } catch (Rejection rejection) {
            throw ChangeRequests.problem(rejection.reason());
        }
    }
}
