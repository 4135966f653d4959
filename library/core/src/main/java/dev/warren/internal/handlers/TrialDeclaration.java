package dev.warren.internal.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.QueueRefusals;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.support.Routes;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares a temporary queue on a separate connection first. The broker closes the whole connection for a deprecated
 * feature, which would stop every listener of the service. Thread-safe.
 */
final class TrialDeclaration {
    private static final Logger log = LoggerFactory.getLogger(SourceQueue.class);

    /** The broker logs an error for each refusal. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    private final ReconnectingConnection link;
    private final String queue;
    private @Nullable Connection triedFor;
    private @Nullable String refusal;
    private long triedAt;

    TrialDeclaration(ReconnectingConnection link, String queue) {
        this.link = link;
        this.queue = queue;
    }

    /** @throws IOException with the reason and the remedy, if the declaration would close the shared connection */
    synchronized void requireAccepted(Connection shared, Routes.Temporary declaration) throws IOException {
        if (!shared.equals(triedFor) || (refusal != null && System.nanoTime() - triedAt > RETRY_DELAY.toNanos())) {
            triedFor = shared;
            triedAt = System.nanoTime();
            // It binds nothing, because the end of an exclusive queue would delete an auto-delete exchange.
            try (var trial = link.openTemporary("tries a queue")) {
                Channel channel = ReconnectingConnection.channel(trial.connection());
                refusal = null;
                declaration.declare(channel);
            } catch (IOException | ShutdownSignalException e) {
                // The real declaration reports any other failure.
                log.debug("The trial declaration of queue {} failed: {}", queue, BrokerFailures.describe(e));
                refusal = QueueRefusals.reason(e).orElse(refusal);
            }
        }
        if (refusal != null) {
            throw new IOException(QueueRefusals.describe(queue, refusal));
        }
    }
}
