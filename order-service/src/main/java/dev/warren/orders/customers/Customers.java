package dev.warren.orders.customers;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.support.Ranges;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.customers.Customers.Customer.Known;
import dev.warren.orders.customers.Customers.Customer.Unknown;
import dev.warren.orders.customers.Customers.Customer.Untold;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks user-service who a user is, for at most {@code orders.user-lookup-deadline}. Thread-safe; never blocks. */
@Singleton
public final class Customers {

    private static final Logger log = LoggerFactory.getLogger(Customers.class);

    private static final Request<UserLookup, UserLookup.Found> LOOKUP = EventContract.request(Catalogue.USER_LOOKUP);

    private static final Duration REQUIRED_DEADLINE = Duration.ofSeconds(5);

    private final Requests requests;
    private final Duration deadline;

    Customers(Requests requests, LookupSettings settings) {
        this.requests = requests;
        this.deadline = settings.userLookupDeadline();
    }

    /** @return never fails: whatever goes wrong, the user is untold */
    public CompletableFuture<Customer> find(UserId user, Format format) {
        return requests.ask(LOOKUP, new UserLookup(user), deadline, format)
                .handle((found, failure) -> failure == null ? new Known(found) : unanswered(user, failure));
    }

    /**
     * Looks up a user for a request that cannot proceed without one.
     *
     * @return fails with a 400 problem if the user is unknown or erased, and with {@link UnavailableException} if
     *     user-service does not reply
     */
    public CompletableFuture<UserLookup.Found> requireKnown(UserId user) {
        return requests.ask(LOOKUP, new UserLookup(user), REQUIRED_DEADLINE, Format.JSON)
                .exceptionally(failure -> {
                    if (failure instanceof RequestException request && request.reason() == Reason.NOT_FOUND) {
                        throw ProblemException.invalid(
                                "userId", user.value(), "must be a registered user but was " + user);
                    }
                    throw new UnavailableException("user-service did not reply", Duration.ofSeconds(2), failure);
                });
    }

    private static Customer unanswered(UserId user, Throwable failure) {
        if (failure instanceof RequestException request && request.reason() == Reason.NOT_FOUND) {
            return new Unknown();
        }
        log.info(
                "Lookup of user {} in user-service failed, so the response omits the user's details: {}",
                user,
                failure.getMessage());
        return new Untold();
    }

    /**
     * User lookups from order-service to user-service, under {@code orders}.
     *
     * @param userLookupDeadline how long order-service waits for the reply before it returns the orders without the
     *     user's details, 1 ms to 30 s
     */
    @ConfigurationProperties("orders")
    record LookupSettings(@Bindable(defaultValue = "500ms") Duration userLookupDeadline) {

        LookupSettings {
            Ranges.require(
                    "orders.user-lookup-deadline", userLookupDeadline, Duration.ofMillis(1), Duration.ofSeconds(30));
        }
    }

    /** The reply of user-service about a user. */
    public sealed interface Customer {

        record Known(UserLookup.Found user) implements Customer {}

        /** There is no such user. */
        record Unknown() implements Customer {}

        /** No reply arrived in time, so the user may or may not exist. */
        record Untold() implements Customer {}
    }
}
