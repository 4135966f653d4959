package dev.warren.internal.decider;

import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.messaging.States;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An operator's pause of a service that has only a decider. It is stored under the service's name. Deadlines wait too,
 * because the replies that would meet them are in the queue. Commands and running effects continue. Thread-safe.
 */
public final class DeciderPause {

    private static final Logger log = LoggerFactory.getLogger(DeciderPause.class);

    public final ServicePauses pauses;
    public final Optional<String> refusal;
    private final String service;
    private final DeadlineWatch<?, ?> deadlines;
    private volatile boolean isPaused;

    DeciderPause(String service, DataSource database, States<?, ?, ?> states, DeadlineWatch<?, ?> deadlines) {
        refusal = refusal(states);
        this.service = service;
        this.deadlines = deadlines;
        pauses = new ServicePauses(service, database, this::apply);
    }

    /** Deadlines that are not extended would count the pause against the other services. */
    static Optional<String> refusal(States<?, ?, ?> states) {
        // A subclass that a framework has generated overrides every method.
        Class<?> type =
                states.getClass().getName().contains("$$") ? states.getClass().getSuperclass() : states.getClass();
        boolean losesReplies = overrides(type, "due") && !overrides(type, "postpone");
        return Optional.of(("%s has deadlines that a pause would not extend, so they would expire as soon as the"
                                + " waiting events are handled. Implement States.postpone")
                        .formatted(type.getName()))
                .filter(it -> losesReplies);
    }

    private static boolean overrides(Class<?> type, String method) {
        return Stream.of(type.getMethods())
                .noneMatch(it -> it.getName().equals(method) && it.getDeclaringClass() == States.class);
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("warren.handler.paused", this, it -> it.isPaused ? 1 : 0)
                .description("1 while a handler is paused in this instance")
                .tag("handler", service)
                .register(meters);
    }

    private synchronized void apply(Set<String> paused) {
        if (isPaused != paused.contains(service)) {
            isPaused = paused.contains(service);
            deadlines.pause(isPaused);
            log.info(
                    isPaused ? "An operator has paused {}. Its messages and deadlines wait" : "{} is resumed", service);
        }
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Reads the pause before the first delivery, and then with each poll of the deadlines, which saves a transaction. */
    public void start() throws SQLException {
        pauses.readAtStart();
        deadlines.readPauseWith(transaction -> {
            apply(pauses.read(transaction));
            return isPaused;
        });
    }

    /** Returns a gate that is also closed during the pause. */
    public QueueReader.Gate and(QueueReader.Gate other) {
        return new QueueReader.Gate() {
            @Override
            public boolean isOpen(boolean isConsuming) {
                // The other gate probes the database on each call without a consumer, which would be every 250 ms.
                return !isPaused && other.isOpen(isConsuming);
            }

            @Override
            public int unacknowledged(Channel channel) {
                return other.unacknowledged(channel);
            }
        };
    }
}
