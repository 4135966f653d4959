package dev.warren.internal.decider;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.support.ProblemLog;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a new event that a decider has taken for an old one. Deciders order events by their sequence numbers, and a
 * publisher whose database was restored uses those again. It knows only the recent subjects of this instance, because
 * a table would cost a write for each event. Only on the decider's thread.
 */
final class ReusedSequences {
    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);
    private static final int MOST_SUBJECTS = 10_000;

    /** The instances of a publisher do not agree on the time exactly. */
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private record Subject(
            @Nullable String publisher,
            String type,
            @Nullable String id) {}

    private record Highest(long sequence, Instant at) {}

    private final ProblemLog problems;
    private final Map<Subject, Highest> seen = new LinkedHashMap<>();

    ReusedSequences() {
        this(new ProblemLog(log));
    }

    ReusedSequences(ProblemLog problems) {
        this.problems = problems;
    }

    /** @param isIgnored whether its decision changed and published nothing */
    void handled(IncomingEvent incoming, boolean isIgnored) {
        ReceivedEvent event = incoming.event();
        Instant at = event.at();
        // The events of other publishers than Warren have the sequence 1 by default.
        if (at == null || (event.sequence() == 1 && !isIgnored)) {
            return;
        }
        var properties = incoming.delivery().properties();
        var subject = new Subject(properties.getAppId(), event.type(), Headers.text(properties, "cloudEvents:subject"));
        Highest highest = seen.get(subject);
        if (highest == null || event.sequence() > highest.sequence()) {
            if (event.sequence() > 1) {
                remember(subject, new Highest(event.sequence(), at));
            }
        } else if (isIgnored && at.isAfter(highest.at().plus(TOLERANCE))) {
            problems.occurred(
                    event.type(),
                    ("SEQUENCE_REUSED: the decider ignored message %s of type %s. Its sequence is %s, but an older"
                                    + " event about its subject had %s. If the publisher's database was restored,"
                                    + " correct this service's state for the subjects that changed since the backup")
                            .formatted(event.id(), event.type(), event.sequence(), highest.sequence()));
        }
    }

    private void remember(Subject subject, Highest highest) {
        seen.remove(subject);
        seen.put(subject, highest);
        if (seen.size() > MOST_SUBJECTS) {
            seen.remove(seen.keySet().iterator().next());
        }
    }
}
