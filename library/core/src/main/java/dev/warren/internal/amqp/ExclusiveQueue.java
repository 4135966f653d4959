package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A queue that lives as long as its connection, for a feature that a service can run without. If the broker refuses
 * the queue or its binding, the attempts back off. Only one thread may declare it.
 */
public final class ExclusiveQueue {
    private final String feature;
    private final String exchange;
    private final UnaryOperator<String> routingKey;
    private final Map<String, Object> arguments;
    private final Backoff backoff = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1));
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private String name = "";
    private volatile @Nullable String problem;

    /**
     * @param feature what needs the queue, as the subject of a sentence
     * @param routingKey returns the key of the binding for the queue's name
     */
    public ExclusiveQueue(
            String feature, String exchange, UnaryOperator<String> routingKey, Map<String, Object> arguments) {
        this.feature = feature;
        this.exchange = exchange;
        this.routingKey = routingKey;
        this.arguments = arguments;
    }

    /** Declares and binds a queue with an unguessable name, and returns that name. Blocks first after a refusal. */
    public String declare(String prefix, Channel channel) throws IOException {
        // A refused attempt keeps its name, so that queues that cannot be bound do not accumulate.
        if (problem == null) {
            name = prefix + "." + UUID.randomUUID();
        } else {
            pause(channel);
        }
        try {
            channel.queueDeclare(name, false, true, true, arguments);
            channel.queueBind(name, exchange, routingKey.apply(name));
        } catch (IOException e) {
            int code = BrokerFailures.refusal(channel.getCloseReason());
            if (code != AMQP.ACCESS_REFUSED && code != AMQP.NOT_FOUND) {
                problem = null;
                throw e;
            }
            problem = ("%s is unavailable: %s. It needs the exchange %s and permissions for it and for the queues %s.*."
                            + " Events are not affected")
                    .formatted(feature, BrokerFailures.reply(e), exchange, prefix);
            throw new IOException(problem);
        }
        problem = null;
        backoff.reset();
        return name;
    }

    private void pause(Channel channel) throws IOException {
        var lost = new CompletableFuture<Throwable>();
        channel.addShutdownListener(lost::complete);
        try {
            if (Waits.happens(CompletableFuture.anyOf(lost, closed), backoff.next())) {
                throw new IOException(problem);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(problem, e);
        }
    }

    /** Returns why the broker has refused the last attempt, or empty if it has not. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Ends the wait before the next attempt. */
    public void close() {
        closed.complete("the service is stopping");
    }
}
