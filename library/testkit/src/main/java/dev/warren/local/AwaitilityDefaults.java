package dev.warren.local;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.Extension;

/**
 * Raises Awaitility's default timeout from ten seconds to {@link Await#LIMIT} in Warren's own build. Not API: the class is public only so that
 * JUnit's extension auto-detection can load it. It does nothing unless the system property {@code warren.test.awaitility-defaults} is {@code true}.
 */
public final class AwaitilityDefaults implements Extension {

    /** Sets the timeout here and not in a callback, because field initializers of a test class may run before any callback. */
    public AwaitilityDefaults() throws ReflectiveOperationException {
        if (Boolean.getBoolean("warren.test.awaitility-defaults")) {
            setDefaults();
        }
    }

    /** Uses reflection so that the test kit does not depend on Awaitility. */
    private static void setDefaults() throws ReflectiveOperationException {
        try {
            Class<?> awaitility = Class.forName("org.awaitility.Awaitility");
            awaitility.getMethod("setDefaultTimeout", Duration.class).invoke(null, Await.LIMIT);
            // By default, a wait fails for an uncaught exception of any thread, which may belong to another test.
            awaitility.getMethod("doNotCatchUncaughtExceptionsByDefault").invoke(null);
            // A long wait polls less often, so that it leaves the processor to the awaited work.
            UnaryOperator<Duration> next = last -> Duration.ofMillis(Math.clamp(last.toMillis() + 10, 100, 400));
            String intervals = "org.awaitility.pollinterval.";
            Object growing = Class.forName(intervals + "IterativePollInterval")
                    .getConstructor(Function.class)
                    .newInstance(next);
            awaitility
                    .getMethod("setDefaultPollInterval", Class.forName(intervals + "PollInterval"))
                    .invoke(null, growing);
            awaitility.getMethod("setDefaultPollDelay", Duration.class).invoke(null, Duration.ofMillis(100));
        } catch (ClassNotFoundException e) {
            // The tests of this module do not use Awaitility.
        }
    }
}
