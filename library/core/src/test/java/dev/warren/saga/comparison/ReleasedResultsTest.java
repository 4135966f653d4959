package dev.warren.saga.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.warren.local.TestSeed;
import dev.warren.saga.ReplyMatching;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated sagas must give the same events, calls, states and dead letters as on the released jars. Accept a further
 * difference only if the old result was wrong for every program of that shape. Otherwise make the new one an option.
 */
@Tag("slow")
class ReleasedResultsTest {

    private static final String LATEST = "src/released/api.jar";
    private static final String FIRST_OF_FORMAT_10 = "src/test/resources/released/10/warren-messaging.jar";
    private static final int RUNS = Boolean.getBoolean("warren.long") ? 10_000 : 250;

    private enum Difference {
        /** The first release of format 10 dropped this reply, and later ones report it. No instance uses it. */
        UNUSED_REPLY_IS_A_DEAD_LETTER((released, current) -> released.hasNoEffect()
                && current.isDeadLetterForOtherKey()
                && !current.facts().contains(Row.SENDER_GETS_IT)),

        /** The releases disagree, and programs rely on each. {@code FINAL_EVENTS_BY_KEY} gives the earlier result. */
        FINAL_EVENT_FOR_OTHER_SAGA_IS_IGNORED(
                (released, current) -> current.hasNoEffect() && current.facts().contains(Row.FINAL_EVENT_FOR_SAME_KEY));

        @SuppressWarnings("ImmutableEnumChecker")
        private final BiPredicate<Row, Row> test;

        Difference(BiPredicate<Row, Row> test) {
            this.test = test;
        }
    }

    private final Random seeds = new Random(TestSeed.of(ReleasedResultsTest.class));

    @Test
    void the_results_are_those_of_the_latest_release() throws Exception {
        List<Row> rows = compare(LATEST, null);

        // The generator must keep reaching the shapes in which releases have differed.
        for (String result : List.of(Row.PUBLISHES, Row.CALLS, "COMPLETED", "COMPENSATED", "PARKED", "another key")) {
            assertThat(rows).as(result).anyMatch(it -> it.result().contains(result));
        }
        for (String warning : List.of("is decided by", "ignores the final event")) {
            assertThat(rows).as(warning).anyMatch(it -> it.history().contains(warning));
        }
        for (String fact : List.of(Row.SENDER_GETS_IT, Row.SENDER_IN_OTHER_SERVICE_AWAITS_IT)) {
            assertThat(rows)
                    .as(fact)
                    .anyMatch(it -> it.hasNoEffect() && it.facts().contains(fact));
        }
    }

    @Test
    void the_default_differs_from_the_first_of_format_10_only_as_the_latest_does() throws Exception {
        compare(
                FIRST_OF_FORMAT_10,
                null,
                Difference.UNUSED_REPLY_IS_A_DEAD_LETTER,
                Difference.FINAL_EVENT_FOR_OTHER_SAGA_IS_IGNORED);
    }

    @Test
    void final_events_by_key_gives_the_results_of_the_first_of_format_10() throws Exception {
        List<Row> rows = compare(
                FIRST_OF_FORMAT_10, ReplyMatching.FINAL_EVENTS_BY_KEY, Difference.UNUSED_REPLY_IS_A_DEAD_LETTER);

        assertThat(rows).noneMatch(it -> it.history().contains("matchReplies"));
    }

    @Test
    void by_command_no_other_reply_has_an_effect() throws Exception {
        var others = compare(LATEST, ReplyMatching.BY_COMMAND).stream()
                .filter(it -> it.facts().contains(Row.NAMES_NO_OWN_COMMAND))
                .toList();

        assertThat(others).hasSizeGreaterThan(RUNS).noneMatch(it -> it.history().contains("matchReplies"));
        assertThat(others.stream().filter(it -> !it.hasNoEffect() && !it.isDeadLetter()))
                .isEmpty();
    }

    /** Each accepted difference must also occur. Returns the rows of the current code. */
    private List<Row> compare(String jar, @Nullable ReplyMatching matching, Difference... accepted) throws Exception {
        var all = new ArrayList<Row>();
        Map<Difference, Integer> found = new EnumMap<>(Difference.class);
        // The releases of format 10 do not have the option.
        String releasedMatching = matching != null && jar.equals(LATEST) ? matching.name() : null;
        try (var release = new Release(jar)) {
            for (int run = 0; run < RUNS; run++) {
                long seed = seeds.nextLong();
                List<Row> current = current(seed, matching);
                compare(seed, release.run(seed, releasedMatching), current, accepted)
                        .forEach(it -> found.merge(it, 1, Integer::sum));
                all.addAll(current);
            }
        }
        System.out.printf("%s, %s: %s inputs, accepted differences %s%n", jar, matching, all.size(), found);
        assertThat(found.keySet()).containsExactlyInAnyOrder(accepted);
        return all;
    }

    private static List<Difference> compare(long seed, List<Row> released, List<Row> current, Difference[] accepted) {
        var found = new ArrayList<Difference>();
        for (int i = 0; i < Math.min(released.size(), current.size()); i++) {
            Row was = released.get(i);
            Row is = current.get(i);
            assertThat(is.input()).as("input %s of run %s", i, seed).isEqualTo(was.input());
            if (!was.result().equals(is.result())) {
                Difference difference = Stream.of(accepted)
                        .filter(it -> it.test.test(was, is))
                        .findFirst()
                        .orElseGet(() -> fail("Run %s differs.%nReleased: %s%nCurrent:  %s".formatted(seed, was, is)));
                found.add(difference);
                if (difference == Difference.FINAL_EVENT_FOR_OTHER_SAGA_IS_IGNORED) {
                    // The states differ from here on.
                    return found;
                }
            }
        }
        assertThat(current).as("run %s", seed).hasSameSizeAs(released);
        return found;
    }

    private static List<Row> current(long seed, @Nullable ReplyMatching matching) {
        return Run.of(seed, matching == null ? null : matching.name()).stream()
                .map(Row::of)
                .toList();
    }
}
