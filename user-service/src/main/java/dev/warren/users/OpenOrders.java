package dev.warren.users;

import static java.util.stream.Collectors.joining;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.RequestType;
import dev.warren.events.Search.Hits;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Requests;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks order-service and payment-service whether the shop still needs a customer's data. Thread-safe. */
@Singleton
public final class OpenOrders {

    private static final Logger log = LoggerFactory.getLogger(OpenOrders.class);

    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);
    private static final int MOST_NAMED = 10;

    private static final String ADVICE_FOR_CUSTOMER = "Try again when nothing is open, or ask the shop for help";

    /** A cancellation is refused once units have shipped, and would refund them if an operator insisted. */
    private static final String ADVICE_FOR_OPERATOR =
            "Ship each order, or cancel it if nothing has shipped. Of a partly shipped order, cancel the open units"
                    + " with POST /orders/{id}/returns. Try again when all payments, refunds and disputes have ended."
                    + " To erase the user now, and lose the addresses of the open orders, add ?force=true";

    private final Requests requests;

    OpenOrders(Requests requests) {
        this.requests = requests;
    }

    /**
     * Returns if the user has no open order, payment, refund or dispute. Blocks for at most five seconds.
     *
     * @throws ProblemException 409 {@code OPEN_ORDERS}, which names the orders
     * @throws UnavailableException if one of the services does not reply
     */
    public void requireNone(UserId user, Caller caller) {
        var open = new ArrayList<String>();
        var ordersReply = ask(Catalogue.OPEN_ORDERS, user);
        var paymentsReply = ask(Catalogue.OPEN_PAYMENTS, user);
        List<UUID> orders = await("order-service", ordersReply);
        List<UUID> payments = await("payment-service", paymentsReply);
        if (!orders.isEmpty()) {
            open.add("These orders are not finished: %s.".formatted(names(orders)));
        }
        if (!payments.isEmpty()) {
            open.add("These orders have an open payment, refund or dispute: %s.".formatted(names(payments)));
        }
        if (!open.isEmpty()) {
            open.add(caller.isOperator() ? ADVICE_FOR_OPERATOR : ADVICE_FOR_CUSTOMER);
            throw refusal(user, String.join(" ", open));
        }
    }

    /** Returns the refusal for a user who has an order that {@link #requireNone} may not have seen. */
    public static ProblemException changedMeanwhile(UserId user) {
        return refusal(user, "An order was placed or changed just now. Try again in a few seconds");
    }

    private static ProblemException refusal(UserId user, String reason) {
        return new ProblemException(
                HttpStatus.CONFLICT, "OPEN_ORDERS", "User %s cannot be erased yet. %s".formatted(user, reason));
    }

    private CompletableFuture<Hits> ask(RequestType<UserLookup, Hits> type, UserId user) {
        return requests.ask(EventContract.request(type), new UserLookup(user), DEADLINE);
    }

    private static List<UUID> await(String service, CompletableFuture<Hits> reply) {
        try {
            return reply.join().ids();
        } catch (CompletionException failure) {
            log.warn(
                    "An erasure was refused, because {} did not list the open orders: {}",
                    service,
                    failure.getMessage());
            throw new UnavailableException(service + " did not reply", RETRY_AFTER, failure.getCause());
        }
    }

    private static String names(List<UUID> orders) {
        return orders.stream().limit(MOST_NAMED).map(UUID::toString).collect(joining(", "))
                + (orders.size() > MOST_NAMED ? " and more" : "");
    }
}
