package dev.warren.internal.runtime;

import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.DeclareResult.Outcome;
import dev.warren.internal.amqp.Definitions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds messages back until the journal is up. A starting broker accepts clients before its streams exist (for half a
 * second in 3.10). A message that is published then is confirmed and reaches every queue, but not the journal.
 * Delivering events matters more than the journal, so the wait ends after ten seconds.
 */
final class JournalGate {

    private static final Logger log = LoggerFactory.getLogger(JournalGate.class);
    private static final Duration LONGEST = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(50);

    private JournalGate() {}

    static void await(Connection connection) throws IOException, InterruptedException {
        long since = System.nanoTime();
        String problem = problem(connection);
        while (problem != null && System.nanoTime() - since < LONGEST.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(LOOK.toMillis());
            problem = problem(connection);
        }
        if (problem != null) {
            log.warn(
                    "The journal stream is unavailable. Publishing continues, but new events may be missing from the"
                            + " journal: {}. If the broker has no journal, set messaging.topology.journal to false;"
                            + " otherwise restore the stream",
                    problem);
        }
    }

    /** Returns null if the journal is up, or if the broker hides it, which waiting would not change. */
    private static @Nullable String problem(Connection connection) throws IOException {
        DeclareResult sight = DeclareResult.ofQueue(connection, Definitions.JOURNAL);
        return sight.outcome() == Outcome.MISSING ? sight.why() : null;
    }
}
