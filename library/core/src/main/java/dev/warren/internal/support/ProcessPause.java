package dev.warren.internal.support;

import java.time.Duration;

/**
 * How long this process may stand still, for example at a breakpoint, without losing its connections and transactions.
 * It is a system property, because a pause concerns all services of the process. The default is no pause.
 */
public final class ProcessPause {

    public static final String PROPERTY = "warren.max-pause";

    /** AMQP has 16 bits for the seconds of a heartbeat. */
    private static final Duration MOST = Duration.ofHours(12);

    private ProcessPause() {}

    /** @throws IllegalArgumentException if the property is not a duration of up to 12 hours */
    public static Duration longest() {
        String text = System.getProperty(PROPERTY);
        if (text == null) {
            return Duration.ZERO;
        }
        Duration pause = text.matches("[0-9]{1,5}[smh]") ? Settings.duration(text) : null;
        if (pause == null || pause.compareTo(MOST) > 0) {
            throw new IllegalArgumentException(
                    "The system property %s must be a duration up to 12h, such as 90s or 30m, but was %s"
                            .formatted(PROPERTY, text));
        }
        return pause;
    }

    /** Returns a timeout that outlasts the pause. */
    public static Duration addedTo(Duration timeout) {
        return timeout.plus(longest());
    }
}
