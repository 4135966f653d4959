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
 * Keeps messages back until the journal is up. A broker that starts lets clients in before its streams are there (3.10, half a second), and
 * what is published then reaches every queue but not the journal, confirmed all the same. Orders are worth more than a journal: one that
 * stays away is waited for no longer than ten seconds.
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

    /** Null if it is up, or if the broker does not tell: waiting would tell no more. */
    private static @Nullable String problem(Connection connection) throws IOException {
        DeclareResult sight = DeclareResult.ofQueue(connection, Definitions.JOURNAL);
        return sight.outcome() == Outcome.MISSING ? sight.why() : null;
    }
}
