package dev.warren.notifications.users;

import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.Requests;
import dev.warren.notifications.domain.Notice;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks user-service for the personal data of an email. Thread-safe. */
@Singleton
public final class UserDirectory {

    private static final Logger log = LoggerFactory.getLogger(UserDirectory.class);

    private static final Request<UserLookup, UserLookup.Found> USER = EventContract.request(Catalogue.USER_LOOKUP);
    private static final Request<AddressLookup, AddressLookup.Found> ADDRESS =
            EventContract.request(Catalogue.ADDRESS_LOOKUP);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private volatile @Nullable Requests requests;

    /**
     * Personal data, which {@code toString()} omits.
     *
     * @param deliveryAddress null if the email shows none, or it has been erased
     */
    public record Customer(
            String name, String email, @Nullable Address deliveryAddress) {

        @Override
        public String toString() {
            return "Customer[]";
        }
    }

    /** The client exists only once the service has started, which needs this directory. */
    public void use(Requests requests) {
        this.requests = requests;
    }

    /**
     * Blocks for at most five seconds, or ten if the email shows a delivery address.
     *
     * @return empty if the user is unknown or erased
     * @throws RequestException if user-service does not reply, or replies with a failure
     */
    Optional<Customer> find(Notice notice) {
        Requests client = requests;
        if (client == null) {
            throw new RequestException(Reason.BROKER_AWAY, "notification-service is starting");
        }
        try {
            Optional<Customer> customer = user(client, notice.userId())
                    .map(it -> new Customer(it.name(), it.email(), deliveryAddress(client, notice)));
            if (isFailing.compareAndSet(true, false)) {
                log.info("Lookups in user-service succeed again");
            }
            return customer;
        } catch (RequestException failure) {
            if (isFailing.compareAndSet(false, true)) {
                // Only the reason, because the text of an unreadable reply can contain the address.
                log.warn(
                        "Lookup of user {} in user-service failed ({}). Notifications wait until their lookup succeeds",
                        notice.userId(),
                        failure.reason());
            }
            throw failure;
        }
    }

    /** Like {@link #find}, but also returns an empty result if the lookup fails. */
    public Optional<Customer> findForPreview(Notice notice) {
        try {
            return find(notice);
        } catch (RequestException alreadyLogged) {
            return Optional.empty();
        }
    }

    private static Optional<UserLookup.Found> user(Requests client, UserId user) {
        try {
            return Optional.of(ask(client, USER, new UserLookup(user)));
        } catch (RequestException failure) {
            if (failure.reason() == Reason.NOT_FOUND) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static @Nullable Address deliveryAddress(Requests client, Notice notice) {
        return notice.details().addressId() instanceof UUID id
                ? ask(client, ADDRESS, new AddressLookup(notice.userId(), id)).address()
                : null;
    }

    private static <Q, A> A ask(Requests client, Request<Q, A> request, Q question) {
        try {
            return client.ask(request, question, TIMEOUT).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RequestException failure ? failure : e;
        }
    }
}
