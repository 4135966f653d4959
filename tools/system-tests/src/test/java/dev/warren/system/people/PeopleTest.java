package dev.warren.system.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.warren.fixtures.TestSeed;
import dev.warren.system.people.History.Result;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Lets people act on stale readings of a paid order, in memory, and judges each history by what they meant and did.
 * {@link Move} lists what they can do, and {@link Rule} what must hold.
 *
 * <p>{@code -Dwarren.long=true} plays 100,000 histories, and {@code -Dwarren.histories=N} any number.
 */
@Tag("slow")
class PeopleTest {

    private static final int USUAL = 2_000;
    private static final int HISTORIES =
            Integer.getInteger("warren.histories", Boolean.getBoolean("warren.long") ? 100_000 : USUAL);
    private static final int MOST_SHORTENED = 100;

    private record Failure(long seed, Result result) {

        /** Failures that need the same moves to break the same rule are probably one fault. */
        String kind() {
            return result.broken().rule + " " + result.story().moves;
        }

        int length() {
            return result.story().length();
        }

        @Override
        public String toString() {
            return "-Dwarren.seed=%s -Dwarren.histories=1\n%s%s"
                    .formatted(
                            seed,
                            result.story().toString().indent(2),
                            result.broken().getMessage());
        }
    }

    @Test
    void no_request_moves_money_or_goods_that_its_sender_did_not_mean() {
        long first = TestSeed.of(PeopleTest.class);
        var accepted = EnumSet.noneOf(Move.class);
        var broken = new LinkedHashMap<Long, Rule>();
        for (long seed = first; seed < first + HISTORIES; seed++) {
            Result result = play(seed);
            accepted.addAll(result.story().moves);
            if (result.broken() != null) {
                broken.put(seed, result.broken().rule);
            }
        }
        if (!broken.isEmpty()) {
            List<Failure> failures = shortened(broken);
            failures.forEach(it -> System.out.println("\n" + it));
            fail("%s of %s histories break a rule. The test's log has %s kinds of them, and this is the shortest:\n%s"
                    .formatted(broken.size(), HISTORIES, failures.size(), failures.getFirst()));
        }
        if (HISTORIES >= USUAL) {
            assertThat(accepted).as("the moves that were ever accepted").containsExactly(Move.values());
        }
    }

    private static Result play(long seed) {
        try {
            return History.of(seed).play();
        } catch (RuntimeException e) {
            throw new AssertionError("The history fails with -Dwarren.seed=" + seed + " -Dwarren.histories=1", e);
        }
    }

    /** Returns the shortest failure of each kind, among the first ones. */
    private static List<Failure> shortened(Map<Long, Rule> broken) {
        return broken.entrySet().stream()
                .limit(MOST_SHORTENED)
                .map(it -> new Failure(
                        it.getKey(),
                        History.of(it.getKey()).shortened(it.getValue()).play()))
                .sorted(Comparator.comparingInt(Failure::length))
                .collect(Collectors.toMap(Failure::kind, it -> it, (shortest, _) -> shortest, LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }
}
