package dev.warren.notifications.users;

import dev.warren.edge.support.Causes;
import dev.warren.messaging.Effects;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.storage.SentBeforeRestore;
import dev.warren.notifications.users.UserDirectory.Customer;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up the user before every attempt, and passes the notification to the channel. A failed lookup counts neither as
 * an attempt nor as an outage of the channel. What was {@link SentBeforeRestore} is not sent again. Thread-safe.
 */
@Singleton
public final class Notifier implements Effects<NotificationInput, Notify> {

    private static final Logger log = LoggerFactory.getLogger(Notifier.class);

    /** A postponed notification waits for up to 30 seconds, so a short outage is bridged here. */
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(20);

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** Any other failure may concern only one user, whose notifications must not occupy the threads of the others. */
    private static final Set<Reason> NO_REPLY =
            Set.of(Reason.TIMED_OUT, Reason.NOBODY_ANSWERS, Reason.BROKER_AWAY, Reason.TOO_MANY);

    private final UserDirectory users;
    private final NotificationChannel channel;
    private final SentBeforeRestore sent;
    private final CountDownLatch stopped = new CountDownLatch(1);

    Notifier(UserDirectory users, NotificationChannel channel, SentBeforeRestore sent) {
        this.users = users;
        this.channel = channel;
        this.sent = sent;
    }

    @Override
    public NotificationInput perform(Notify effect) {
        Optional<Customer> customer;
        try {
            if (sent.contains(effect.notice().id())) {
                return effect.alreadySent();
            }
            customer = findWithRetries(effect.notice());
        } catch (SQLException e) {
            log.info(
                    "Notification {} is postponed, because the database cannot be read: {}",
                    effect.notice().id(),
                    Causes.reason(e));
            return effect.postponed();
        } catch (RequestException alreadyLogged) {
            return effect.postponed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return effect.postponed();
        }
        return customer.map(it -> channel.perform(effect.to(it.name(), it.email(), it.deliveryAddress())))
                .orElseGet(effect::userNotFound);
    }

    private Optional<Customer> findWithRetries(Notice notice) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                return users.find(notice);
            } catch (RequestException failure) {
                if (!NO_REPLY.contains(failure.reason())
                        || System.nanoTime() - start >= RETRY_PERIOD.toNanos()
                        || stopped.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw failure;
                }
            }
        }
    }

    /** Retries no more lookups, and stops the {@linkplain NotificationChannel#stopQueue queue of the channel}. */
    public void stop() {
        stopped.countDown();
        channel.stopQueue();
    }

    @Override
    public long bytes(Notify effect) {
        return effect.notice().details().bytes(effect.notice().items());
    }

    @Override
    public String dependency() {
        return channel.dependency();
    }

    @Override
    public Optional<String> unavailableReason() {
        return channel.unavailableReason();
    }

    @Override
    public String outcome(NotificationInput result) {
        return channel.outcome(result);
    }

    @Override
    public boolean isOutage(NotificationInput result) {
        return channel.isOutage(result);
    }
}
