package dev.warren.orders.http;

import dev.warren.edge.caching.ExpectedVersion;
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
import dev.warren.orders.saga.Changes;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.Submission;
import dev.warren.orders.shipping.ConsumerCheck;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the requests that change an order. Blocks on the database and on payment-service. Thread-safe. */
@Singleton
record ChangeRequests(Orders orders, Commands<OrderInput, Order> commands, ConsumerCheck consumers, OrderViews views) {

    static final String KEY = "Idempotency-Key";

    private static final Logger log = LoggerFactory.getLogger(ChangeRequests.class);

    /** @throws ProblemException 404 if the caller has no such order */
    Order find(String id, Caller caller) throws SQLException {
        return orders.find(new OrderId(Ids.parse("id", id)), caller.only())
                .orElseThrow(() -> ProblemException.notFound("order", id));
    }

    /** @param expectedVersion the field of the request's body */
    static Submission submission(
            HttpRequest<?> http, @Nullable String key, @Nullable Long expectedVersion, Caller caller) {
        String author = caller.only().isPresent() ? null : caller.author();
        return new Submission(key, ExpectedVersion.of(http, expectedVersion), author);
    }

    CompletionStage<HttpResponse<OrderView>> run(Order order, Change command, Caller caller, String action) {
        return run(order, command, caller, action, () -> command);
    }

    /**
     * Decides on the command in a dry run first, so that a repetition succeeds whatever the other services report now.
     * The decider checks the command again, because the order can change meanwhile.
     *
     * @param action describes the command for the log
     * @param complete asks the other services once the dry run has passed, and returns the command to submit
     */
    CompletionStage<HttpResponse<OrderView>> run(
            Order order, Change command, Caller caller, String action, Supplier<Change> complete) {
        return switch (Changes.decide(order, command, order.progress().updatedAt())) {
            case Contradiction<Order, Void> rejected -> throw problem(rejected.reason());
            case Ignored<Order, Void> repeated ->
                CompletableFuture.completedStage(accepted(order, caller).header("Idempotent-Replayed", "true"));
            case Decided<Order, Void> decided -> {
                decided.published().forEach(it -> consumers.requireConsumers(it.event()));
                yield submit(complete.get(), caller, action);
            }
        };
    }

    /** Submits a command whose dry run has passed. The response follows once the result is stored. */
    CompletionStage<HttpResponse<OrderView>> submit(Change command, Caller caller, String action) {
        return commands.submit(command).handle((changed, failure) -> {
            if (failure != null) {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                throw cause instanceof NonRetryableException rejected
                        ? problem(Objects.requireNonNull(rejected.getMessage()))
                        : new CompletionException(cause);
            }
            if (changed == null) {
                throw ProblemException.notFound("order", command.orderId());
            }
            if (caller.only().isEmpty()) {
                log.info("Staff action by {}: {} for order {}", caller.name(), action, command.orderId());
            }
            return accepted(changed, caller);
        });
    }

    MutableHttpResponse<OrderView> accepted(Order order, Caller caller) {
        return HttpResponse.accepted().body(views.withoutHold(order, caller));
    }

    /** @throws ProblemException 403 if the caller, who has sent this field, is not an operator */
    static void requireOperator(Caller caller, String field) {
        if (!caller.isOperator()) {
            throw new ProblemException(
                            HttpStatus.FORBIDDEN,
                            "FORBIDDEN",
                            field + " needs an operator's token. Omit it, or ask an operator")
                    .at(field, null);
        }
    }

    /** @throws ProblemException 400 if the request states no version */
    static void requireVersion(Submission submission, String remedy) {
        if (!submission.version().isStated()) {
            required("expectedVersion", null, remedy);
        }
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

    /** @param reason a rejection of {@link Changes} */
    static ProblemException problem(String reason) {
        String[] parts = reason.split(": ", 2);
        String code = parts[0];
        String detail = parts[1];
        return switch (code) {
            case Codes.INVALID_VALUE ->
                new ProblemException(HttpStatus.BAD_REQUEST, code, detail).at(detail.split(" ", 2)[0], null);
            case "IDEMPOTENCY_KEY_REUSED" ->
                new ProblemException(HttpStatus.UNPROCESSABLE_ENTITY, code, detail).at(KEY, null);
            case Codes.NOT_FOUND -> new ProblemException(HttpStatus.NOT_FOUND, code, detail);
            case Codes.PRECONDITION_FAILED -> new ProblemException(HttpStatus.PRECONDITION_FAILED, code, detail);
            case "FORBIDDEN" -> new ProblemException(HttpStatus.FORBIDDEN, code, detail);
            default -> new ProblemException(HttpStatus.CONFLICT, code, detail);
        };
    }
}
