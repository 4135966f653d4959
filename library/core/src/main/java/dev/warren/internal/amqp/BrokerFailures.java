package dev.warren.internal.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.connections.Failures;
import org.jspecify.annotations.Nullable;

/** Why something on the broker did not go. */
public final class BrokerFailures {

    private static final String RIGHTS =
            "%s; grant the permission to the broker user, or import the service's definitions, which include it";

    private BrokerFailures() {}

    /** The broker's own words if there are any, and what to do if a right is missing; never null. */
    public static String describe(Throwable e) {
        // The reply names the user, the right, the exchange or queue, and the virtual host.
        return isMissingRight(e) ? RIGHTS.formatted(reply(e)) : Failures.describe(Failures.deepest(e));
    }

    /** Returns the text with which the broker has closed the channel, or else a description of the failure. */
    public static String reply(Throwable e) {
        return Failures.deepest(e) instanceof ShutdownSignalException closed
                        && closed.getReason() instanceof AMQP.Channel.Close close
                ? close.getReplyText()
                : Failures.describe(e);
    }

    /** Returns whether the user lacks a permission, which a retry cannot fix. */
    public static boolean isMissingRight(Throwable e) {
        return Failures.deepest(e) instanceof ShutdownSignalException closed && refusal(closed) == AMQP.ACCESS_REFUSED;
    }

    /** The code with which the broker has closed a channel because of what was asked on it; 0 if it has not. */
    public static int refusal(@Nullable ShutdownSignalException closed) {
        return closed != null
                        && closed.getReason() instanceof AMQP.Channel.Close close
                        && !closed.isInitiatedByApplication()
                ? close.getReplyCode()
                : 0;
    }
}
