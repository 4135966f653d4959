package dev.warren.orders.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.NonRetryableException;
import dev.warren.orders.saga.Amendments;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.Amendment;
import dev.warren.orders.shipping.ConsumerCheck;
import dev.warren.orders.shipping.ShippingHolds;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the requests for shipments and returns. Blocks on the database and on payment-service. Thread-safe. */
@Singleton
record AmendmentRequests(
        Orders orders,
        Commands<OrderInput, Order> commands,
        ConsumerCheck consumers,
        ShippingHolds holds,
        OrderViews views) {

    static final String KEY = "Idempotency-Key";

    private static final Logger log = LoggerFactory.getLogger(AmendmentRequests.class);

    /** @throws ProblemException 404 if the caller has no such order */
    Order find(String id, Caller caller) throws SQLException {
        return orders.find(new OrderId(Ids.parse("id", id)), caller.only())
                .orElseThrow(() -> ProblemException.notFound("order", id));
    }

    /**
     * Decides on the command in a dry run first, so that a repetition succeeds whatever the other services report now.
     * The decider checks the command again, because the order can change meanwhile.
     *
     * @param action describes the command for the log
     */
    CompletionStage<HttpResponse<OrderView>> run(Order order, Amendment command, Caller caller, String action) {
        return switch (Amendments.decide(order, command, order.progress().updatedAt())) {
            case Contradiction<Order, Void> rejected -> throw problem(rejected.reason());
            case Ignored<Order, Void> repeated ->
                CompletableFuture.completedStage(HttpResponse.accepted()
                        .header("Idempotent-Replayed", "true")
                        .body(views.withoutHold(order, caller)));
            case Decided<Order, Void> decided -> {
                decided.published().forEach(it -> consumers.requireConsumers(it.event()));
                if (command instanceof OrderInput.Ship) {
                    holds.requireNone(order);
                }
                yield submit(command, caller, action).exceptionally(failure -> {
                    throw failure.getCause() instanceof NonRetryableException rejected
                            ? problem(Objects.requireNonNull(rejected.getMessage()))
                            : new CompletionException(Objects.requireNonNullElse(failure.getCause(), failure));
                });
            }
        };
    }

    /** Submits a command without a dry run. The response follows once the result is stored. */
    CompletionStage<HttpResponse<OrderView>> submit(OrderInput command, Caller caller, String action) {
        return commands.submit(command).thenApply(changed -> {
            if (changed == null) {
                throw ProblemException.notFound("order", command.orderId());
            }
            // A repeated request can be logged again, so the first line normally names the author. A crash after
            // the commit loses the line.
            log.info("Staff action by {}: {} for order {}", caller.name(), action, command.orderId());
            return HttpResponse.accepted().body(views.withoutHold(changed, caller));
        });
    }

    /** @throws ProblemException 400 if the value is null */
    static <T> T required(String field, @Nullable T value, String remedy) {
        if (value == null) {
            throw new ProblemException(
                            HttpStatus.BAD_REQUEST, Codes.MISSING_FIELD, field + " must be present " + remedy)
                    .at(field, null);
        }
        return value;
    }

    /** @param reason a rejection of {@link Amendments} */
    private static ProblemException problem(String reason) {
        String[] parts = reason.split(": ", 2);
        String code = parts[0];
        String detail = parts[1];
        return switch (code) {
            case Codes.INVALID_VALUE ->
                new ProblemException(HttpStatus.BAD_REQUEST, code, detail).at(detail.split(" ", 2)[0], null);
            case "IDEMPOTENCY_KEY_REUSED" ->
                new ProblemException(HttpStatus.UNPROCESSABLE_ENTITY, code, detail).at(KEY, null);
            case Codes.NOT_FOUND -> new ProblemException(HttpStatus.NOT_FOUND, code, detail);
            default -> new ProblemException(HttpStatus.CONFLICT, code, detail);
        };
    }
}
