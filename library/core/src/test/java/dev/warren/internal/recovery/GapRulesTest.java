package dev.warren.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.recovery.GapRules.Coverage;
import dev.warren.internal.recovery.OpenGap.Hold;
import dev.warren.internal.recovery.OpenGap.State;
import dev.warren.messaging.recovery.Gap.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # The gap                   | Inputs                                                      | Its state
            NEW_BROKER NOTICED          | lacking LACKS_PERIOD                                        | DELIVERING
            NEW_BROKER NOTICED          | complete LACKS_PERIOD, complete LACKS_PERIOD                | DELIVERED
            NEW_BROKER NOTICED          | complete NOT_NEEDED                                         | closed
            NEW_BROKER DELIVERED        | lacking LACKS_PERIOD                                        | DELIVERED
            NEW_BROKER DELIVERED        | approved, delivered LACKS_PERIOD                            | DELIVERED
            NEW_BROKER DELIVERED        | found QUEUE_REPLACED, lacking LACKS_PERIOD                  | DELIVERING
            QUEUE_REPLACED NOTICED      | lacking NO_KNOWN_LIMIT, automatic NO_KNOWN_LIMIT            | DELIVERED
            QUEUE_REPLACED NOTICED      | lacking NO_KNOWN_LIMIT, approved, automatic NO_KNOWN_LIMIT  | DELIVERING
            QUEUE_REPLACED DELIVERED    | complete NO_KNOWN_LIMIT                                     | DELIVERED
            QUEUE_REPLACED DELIVERED    | found DATABASE_RESTARTED, complete NO_KNOWN_LIMIT           | DELIVERED
            QUEUE_REPLACED WAITING      | lacking NO_KNOWN_LIMIT                                      | WAITING
            RESTORED NOTICED            | lacking NO_KNOWN_LIMIT, complete NO_KNOWN_LIMIT             | WAITING
            RESTORED NOTICED            | approved, complete NO_KNOWN_LIMIT                           | DELIVERING
            RESTORED NOTICED            | approved, delivered NO_KNOWN_LIMIT                          | closed
            RESTORED NOTICED            | approved, delivered LACKS_EVENTS                            | DELIVERED
            RESTORED NOTICED            | approved, found SHARED_QUEUE, delivered NO_KNOWN_LIMIT      | NOTICED
            RESTORED DELIVERED          | found DATABASE_RESTARTED, lacking NO_KNOWN_LIMIT            | WAITING
            SHARED_QUEUE NOTICED        | lacking NO_KNOWN_LIMIT                                      | NOTICED
            DATABASE_RESTARTED NOTICED  | complete LACKS_PERIOD                                       | closed
            DATABASE_RESTARTED NOTICED  | complete LACKS_HANDLER, complete LACKS_HANDLER              | WAITING
            DATABASE_RESTARTED NOTICED  | found DATABASE_RESTARTED                                    | NOTICED
            DATABASE_RESTARTED NOTICED  | lacking NO_KNOWN_LIMIT, lacking NO_KNOWN_LIMIT              | WAITING
            DATABASE_RESTARTED NOTICED  | found QUEUE_REPLACED, lacking NO_KNOWN_LIMIT                | NOTICED
            DATABASE_RESTARTED NOTICED  | found RESTORED, lacking NO_KNOWN_LIMIT                      | NOTICED
            DATABASE_RESTARTED WAITING  | complete LACKS_EVENTS                                       | closed
            DATABASE_RESTARTED WAITING  | complete LACKS_PERIOD                                       | WAITING
            DATABASE_RESTARTED WAITING  | approved, delivered LACKS_EVENTS, complete LACKS_EVENTS     | DELIVERED
            MARKER_LOST WAITING         | lacking LACKS_PERIOD, complete LACKS_PERIOD                 | WAITING
            MARKER_LOST WAITING         | found QUEUE_REPLACED, lacking LACKS_PERIOD                  | WAITING
            REQUESTED WAITING           | complete LACKS_EVENTS                                       | WAITING
            REQUESTED WAITING           | complete NO_KNOWN_LIMIT                                     | closed
            """)
    void a_gap_changes_its_state(String start, String inputs, String expected) {
        String[] words = start.split(" ", -1);
        OpenGap gap = gap(Cause.valueOf(words[0]), State.valueOf(words[1]));
        for (String input : inputs.split(", ", -1)) {
            gap = GapRules.next(gap, input(input.split(" ", -1)));
        }
        assertThat(gap == null ? "closed" : gap.state().name()).isEqualTo(expected);
    }

    @Test
    void a_gap_that_grows_keeps_its_known_cause_and_the_queues_that_are_not_delivered() {
        var other = new GapRules.Found(gap(Cause.QUEUE_REPLACED, State.NOTICED, "b"));
        OpenGap first = gap(Cause.QUEUE_REPLACED, State.NOTICED, "a");
        assertThat(GapRules.next(first, other).queues()).containsOnly("a", "b");
        assertThat(GapRules.next(first.with(null, 7), other).queues()).containsOnly("b");
        assertThat(GapRules.next(first, input("found", "MARKER_LOST")))
                .extracting(OpenGap::cause, OpenGap::queues)
                .containsExactly(Cause.QUEUE_REPLACED, Set.of());
    }

    @Test
    void a_hold_outlasts_comparisons_and_further_findings() {
        OpenGap gap = gap(Cause.RESTORED, State.NOTICED).with(Hold.ALL);

        assertThat(GapRules.next(gap, input("complete", "NOT_NEEDED")).hold()).isEqualTo(Hold.ALL);
        assertThat(GapRules.next(gap, input("found", "NEW_BROKER")).hold()).isEqualTo(Hold.ALL);
        assertThat(GapRules.next(gap.with("alice", 7), input("delivered", "LACKS_EVENTS"))
                        .hold())
                .isEqualTo(Hold.NONE);
    }

    private static OpenGap gap(Cause cause, State state, String... queues) {
        boolean isUndone = cause != Cause.NEW_BROKER && cause != Cause.QUEUE_REPLACED;
        long offset =
                state == State.NOTICED ? OpenGap.NOT_STARTED : state == State.WAITING ? OpenGap.NEEDS_APPROVAL : 7;
        return new OpenGap(
                new UUID(0, 1), cause, Instant.EPOCH, isUndone, null, Set.of(queues), null, offset, Hold.NONE);
    }

    private static GapRules.Input input(String... words) {
        var settings = new RecoverySettings(Duration.ofSeconds(20), true);
        return switch (words[0]) {
            case "found" -> new GapRules.Found(gap(Cause.valueOf(words[1]), State.NOTICED));
            case "approved" -> new GapRules.Approved("alice");
            case "delivered" -> new GapRules.Delivered("alice", Coverage.valueOf(words[1]));
            case "automatic" -> new GapRules.Delivered(GapRules.AUTOMATIC, Coverage.valueOf(words[1]));
            case "complete" -> new GapRules.Compared(false, Coverage.valueOf(words[1]), settings);
            case "lacking" -> new GapRules.Compared(true, Coverage.valueOf(words[1]), settings);
            default -> throw new IllegalArgumentException(words[0]);
        };
    }
}
