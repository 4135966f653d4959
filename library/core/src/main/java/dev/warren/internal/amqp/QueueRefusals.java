package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.connections.Failures;
import java.util.Optional;

/** Recognizes a queue declaration for which the broker has closed the whole connection. */
public final class QueueRefusals {

    private QueueRefusals() {}

    /** Returns the broker's reason, or empty for any other failure. */
    public static Optional<String> reason(Throwable failure) {
        return Failures.deepest(failure) instanceof ShutdownSignalException closed
                        && closed.getReason() instanceof AMQP.Connection.Close close
                        && close.getClassId()
                                == new AMQP.Queue.Declare.Builder().build().protocolClassId()
                ? Optional.of(close.getReplyText().replaceAll("\\s+", " "))
                : Optional.empty();
    }

    public static String describe(String queue, String reason) {
        return ("the broker refuses queue %s: \"%s\". Make the queue durable or exclusive, and remove deprecated"
                        + " arguments such as x-queue-master-locator, or permit the feature in rabbitmq.conf")
                .formatted(queue, reason);
    }
}
