package dev.warren.system.check.collect;

import static dev.warren.system.check.Tampered.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.fixtures.TestSeed;
import dev.warren.system.check.Break;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.SmallRun;
import dev.warren.system.check.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is checked share by share is checked as sharply as what is held as a whole. */
@Tag("slow")
class SharesTest {

    /** Clients and mail server keep books of their own, which are not there for a system that just runs. */
    private static Evidence ofTheSystemAlone(Evidence all) {
        return with(
                with(with(all, "calls", Optional.empty()), "receivedEmails", Optional.empty()),
                "resources",
                Optional.empty());
    }

    private static Shares.Outcome check(Archive archive, int size, Consumer<Violation> found) {
        var unbroken = new Coverage.History(Instant.MIN, Instant.MIN, Set.of());
        var complete = new Coverage(Coverage.Activity.NONE, unbroken, Map.of());
        try (var shares = new Shares(archive, archive.rest(), complete, size, found)) {
            return shares.check();
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_violation_is_found_whatever_the_size_of_a_share(Break broken) {
        Evidence evidence = ofTheSystemAlone(broken.in(SmallRun.evidence()));
        for (int size : new int[] {1, 1_000}) {
            var found = new ArrayList<Violation>();
            check(new HeldArchive(evidence, Optional.empty()), size, found::add);
            assertThat(found)
                    // Which of two events came first is not told by both.
                    .extracting(Violation::invariant, Violation::what, Violation::which, Violation::expected)
                    .containsExactlyInAnyOrderElementsOf(Checker.check(evidence).stream()
                            .map(it -> tuple(it.invariant(), it.what(), it.which(), it.expected()))
                            .toList());
        }
    }

    @Test
    void what_is_wrong_with_the_first_orders_is_told_before_the_others_are_read() {
        Evidence all = ofTheSystemAlone(SmallRun.evidence());
        var read = new AtomicInteger();
        var archive =
                new HeldArchive(with(all, "books", with(all.books(), "notifications", List.of())), Optional.empty()) {
                    @Override
                    public <T> Iterator<T> rows(Class<T> type) {
                        var rows = super.rows(type);
                        return type != Order.class
                                ? rows
                                : Stream.generate(rows::next)
                                        .limit(all.books().orders().size())
                                        .peek(order -> read.incrementAndGet())
                                        .iterator();
                    }
                };
        var readWhenTold = new ArrayList<Integer>();
        check(archive, 1, violation -> readWhenTold.add(read.get()));
        assertThat(readWhenTold).containsExactly(2, 3, 3);
    }

    @Test
    void more_rows_than_are_held_come_back_in_order_and_equal_ones_as_they_came() {
        record Row(int key, int number) {}
        var random = new Random(TestSeed.of(SharesTest.class));
        var rows = Stream.iterate(0, number -> number + 1)
                .limit(100_001)
                .map(number -> new Row(random.nextInt(1_000), number))
                .toList();
        try (var sorted = new Sorted<>(Row.class, Comparator.comparing(Row::key))) {
            rows.forEach(sorted::add);
            assertThat(sorted.read())
                    .toIterable()
                    .containsExactlyElementsOf(
                            rows.stream().sorted(Comparator.comparing(Row::key)).toList());
        }
    }
}
