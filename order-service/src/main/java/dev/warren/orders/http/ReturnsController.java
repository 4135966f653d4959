package dev.warren.orders.http;

import static dev.warren.orders.http.AmendmentRequests.KEY;
import static dev.warren.orders.http.AmendmentRequests.required;
import static dev.warren.orders.placing.OrderRequest.PRESENT;

import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderLines;
import dev.warren.events.Provider;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ReturnItems;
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
import org.jspecify.annotations.Nullable;

/** Takes shipped units back, and cancels single units. A command returns once it is stored. */
@Controller("/orders")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
class ReturnsController {

    private final AmendmentRequests requests;
    private final Provider provider;

    ReturnsController(AmendmentRequests requests, Provider provider) {
        this.requests = requests;
        this.provider = provider;
    }

    /**
     * A return, or a cancellation of single units.
     *
     * @param items the units of goods, and any line for shipping or a fee that is refunded too
     * @param restock whether the units can be sold again
     * @param shipped true to return shipped units, and false to cancel open ones; required if a line is partly shipped
     * @param expectedVersion the {@code version} that the order must have
     */
    @Introspected
    record NewReturn(
            @NotNull(message = PRESENT) @Size(min = 1, max = OrderLines.MOST_LINES)
            List<@NotNull(message = PRESENT) @Valid UnitsRequest> items,

            @NotNull(message = PRESENT) Boolean restock,
            @Nullable Boolean shipped,
            @NotNull(message = PRESENT) Long expectedVersion) {}

    /**
     * Returns shipped units of a confirmed order, or cancels open ones. What was paid for them is refunded
     * asynchronously, as far as it remains of the payment. The request needs an idempotency key, and repeating it has
     * no further effect.
     *
     * <p>Shipping and fees are refunded only if their lines are named, and then in full and once. A tax line cannot be
     * named, because it is refunded with the lines that it covers. An amount that the provider cannot represent is
     * carried over to the next return, so returning every line refunds exactly the total.
     *
     * <p>A key belongs to one order, and never expires. An order can have 50 returns. If nothing was shipped, its last
     * open unit cannot be cancelled in this way: cancel the order instead.
     */
    @Post("/{id}/returns")
    @Idempotent
    @Parameter(name = KEY, in = ParameterIn.HEADER, required = true)
    @Secured(Roles.OPERATOR)
    @ApiResponse(
            responseCode = "202",
            description = "The return is recorded, and will be refunded.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order is not confirmed, has another version (`ORDER_CHANGED`) or has fewer such units"
                    + " (`TOO_MANY_UNITS`), or a service must be upgraded first (`CONSUMER_OUTDATED`).")
    CompletionStage<HttpResponse<OrderView>> returnItems(
            HttpRequest<?> http, String id, Caller caller, @Body @Valid NewReturn body) throws SQLException {
        Order order = requests.find(id, caller);
        String key = required(
                KEY, IdempotencyKeys.of(http), "so that a retry refunds nothing twice. Choose one key for each return");
        var command = new ReturnItems(
                order.id(),
                UnitsRequest.toUnits(body.items()),
                body.restock(),
                body.shipped(),
                key,
                body.expectedVersion(),
                provider,
                caller.author());
        return requests.run(order, command, caller, "a return");
    }
}
