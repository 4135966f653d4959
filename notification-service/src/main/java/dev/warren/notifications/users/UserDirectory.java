package dev.warren.notifications.users;

import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.Requests;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks user-service for a user's current name and address. Thread-safe. */
@Singleton
public final class UserDirectory {

    private static final Logger log = LoggerFactory.getLogger(UserDirectory.class);

    private static final Request<UserLookup, UserLookup.Found> LOOKUP = EventContract.request(Catalogue.USER_LOOKUP);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private volatile @Nullable Requests requests;

    /** The client exists only once the service has started, which needs this directory. */
    public void use(Requests requests) {
        this.requests = requests;
    }

    /**
     * Blocks for at most five seconds.
     *
     * @return empty if the user is unknown or erased
     * @throws RequestException if user-service does not reply, or replies with a failure
     */
    Optional<UserLookup.Found> find(UserId user) {
        Requests client = requests;
        if (client == null) {
            throw new RequestException(Reason.BROKER_AWAY, "notification-service is starting");
        }
        try {
            return replied(Optional.of(
                    client.ask(LOOKUP, new UserLookup(user), TIMEOUT).join()));
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RequestException failure)) {
                throw e;
            }
            if (failure.reason() == Reason.NOT_FOUND) {
                return replied(Optional.empty());
            }
            if (isFailing.compareAndSet(false, true)) {
                // Only the reason, because the text of an unreadable reply can contain the address.
                log.warn(
                        "Lookup of user {} in user-service failed ({}). Notifications wait until their lookup succeeds",
                        user,
                        failure.reason());
            }
            throw failure;
        }
    }

    /** Returns the user's name for a preview, or empty if the lookup does not yield one. Blocks like {@link #find}. */
    public Optional<String> name(UserId user) {
        try {
            return find(user).map(UserLookup.Found::name);
        } catch (RequestException alreadyLogged) {
            return Optional.empty();
        }
    }

    private Optional<UserLookup.Found> replied(Optional<UserLookup.Found> reply) {
        if (isFailing.compareAndSet(true, false)) {
            log.info("Lookups in user-service succeed again");
        }
        return reply;
    }
}
