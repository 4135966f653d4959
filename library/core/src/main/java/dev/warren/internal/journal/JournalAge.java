package dev.warren.internal.journal;

import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.support.Waits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures how far back the journal reaches, which under load its size limit decides. Thread-safe. */
public final class JournalAge implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(JournalAge.class);
    private static final Duration FIRST_AFTER = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration DELIVERY = Duration.ofSeconds(5);

    private final ReconnectingConnection link;
    private final Clock clock;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile @Nullable Instant oldest;

    public JournalAge(ReconnectingConnection link, Clock clock, MeterRegistry meters) {
        this.link = link;
        this.clock = clock;
        Gauge.builder("warren.journal.oldest.age", this, JournalAge::seconds)
                .description("Age of the oldest event in the journal; NaN if that is empty or cannot be read")
                .baseUnit("seconds")
                .register(meters);
    }

    private double seconds() {
        Instant time = oldest;
        return time == null
                ? Double.NaN
                : (double) Duration.between(time, clock.instant()).toSeconds();
    }

    public void start() {
        Waits.thread("journal-age", this::run).start();
    }

    private void run() throws InterruptedException {
        for (Duration pause = FIRST_AFTER; !Waits.happens(closing, pause); pause = INTERVAL) {
            if (link.await() == null) {
                return;
            }
            try (var broker = link.openForJournal();
                    var journal = new Cursor(broker.connection(), "first", 1)) {
                oldest = Optional.ofNullable(journal.next(DELIVERY))
                        .map(it -> it.properties().getTimestamp())
                        .map(Date::toInstant)
                        .orElse(null);
            } catch (IOException | ShutdownSignalException e) {
                oldest = null;
                log.debug("The journal's oldest event cannot be read: {}", BrokerFailures.describe(e));
            }
        }
    }

    @Override
    public void close() {
        closing.complete(null);
    }
}
