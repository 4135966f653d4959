package dev.warren.edge.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.feed.Feed.CutOff;
import dev.warren.edge.security.Caller;
import dev.warren.internal.journal.JournalPosition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a reader costs, and for how long: without a connection and without a journal. */
class FeedReaderTest {

    private static final Selection EVERYTHING =
            new Selection(List.of(), Optional.empty(), Optional.empty(), Optional.empty());

    private final Window window = new Window(250);

    @BeforeEach
    void something_was_said_before() {
        window.begin(0);
        window.add(event(1, "{}"));
    }

    @Test
    void what_a_large_event_took_stays_with_none_of_those_who_had_it() {
        long before = used();
        var readers =
                Stream.generate(() -> reader(Duration.ofHours(1))).limit(1_000).toList();
        readers.forEach(this::step);
        window.add(event(2, "x".repeat(100_000)));
        readers.forEach(this::step);
        await().untilAsserted(() -> assertThat(used() - before).isLessThan(1_000 * 20_000L));
        assertThat(readers).noneMatch(FeedReader::isGone);
    }

    private static long used() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The next step would be a quarter of a second later. */
    @Test
    void the_step_that_a_subscription_causes_sends_the_first_events() {
        var woken = new AtomicReference<FeedReader>();
        var day = Duration.ofDays(1);
        var settings = new FeedSettings(1, 1, 1 << 16, Duration.ofMinutes(1), Duration.ofHours(1), day, day);
        woken.set(new FeedReader(
                Caller.ANYBODY, EVERYTHING, null, 1, false, Instant::now, settings, () -> step(woken.get())));
        var received = new StringBuilder();

        woken.get().flux().subscribe(chunk -> received.append(new String(chunk, StandardCharsets.UTF_8)));

        assertThat(received.toString()).contains(new String(event(1, "{}").block(), StandardCharsets.UTF_8));
    }

    @Test
    void nobody_stays_for_ever() {
        var reader = reader(Duration.ofSeconds(1));

        assertThat(await().until(() -> step(reader), Optional::isPresent)).contains(CutOff.TIME_IS_UP);
        assertThat(reader.isGone()).isTrue();
    }

    /** The journal's thread can move the window after a step has found the reader's position in it. */
    @Test
    void a_reader_whose_next_event_was_evicted_gets_no_later_one_and_is_cut_off() {
        var reader = reader(Duration.ofHours(1));
        step(reader);

        window.add(event(2, "x".repeat(200)));
        window.add(event(3, "x".repeat(200)));

        assertThat(window.after(1, 10)).isEmpty();
        assertThat(window.after(2, 10)).map(FeedEvent::offset).containsExactly(3L);
        assertThat(step(reader)).contains(CutOff.TOO_SLOW);
    }

    /** A catch-up can overtake the window. An older position would repeat events after a reconnect. */
    @Test
    void a_reader_that_is_ahead_of_the_window_gets_no_older_position() {
        assertThat(window.markUpTo(2)).isNull();

        window.pass(2);

        assertThat(window.markUpTo(2)).isEqualTo(event(1, "{}").mark());
    }

    @Test
    void a_reader_that_catches_up_gets_the_events_that_wait_behind_a_large_one() throws InterruptedException {
        JournalPosition last = event(1, "{}").mark();
        var missed = List.of(event(2, "x".repeat(Feed.CHUNK_BYTES)), event(3, "{}"), event(4, "{}"));
        var catchUp = new CatchUp(null, EVERYTHING, last, () -> {});
        for (FeedEvent event : missed) {
            catchUp.pass(event.mark(), event);
        }
        window.begin(4);
        var reader = readerAfter(last, Duration.ofHours(1));
        var received = new StringBuilder();
        reader.flux().subscribe(chunk -> received.append(new String(chunk, StandardCharsets.UTF_8)));

        for (int i = 0; i < 5; i++) {
            reader.step(window, true, 0, (selection, from) -> Optional.of(catchUp));
        }

        assertThat(reader.isCatchingUp()).isFalse();
        for (FeedEvent event : missed) {
            assertThat(received.toString()).contains(new String(event.block(), StandardCharsets.UTF_8));
        }
    }

    /** Takes everything, and keeps nothing. */
    private static FeedReader reader(Duration lifetime) {
        var reader = readerAfter(null, lifetime);
        reader.flux().subscribe();
        return reader;
    }

    private static FeedReader readerAfter(JournalPosition last, Duration lifetime) {
        var settings =
                new FeedSettings(1, 1, 1 << 16, Duration.ofMinutes(1), Duration.ofHours(1), lifetime, Duration.ZERO);
        return new FeedReader(Caller.ANYBODY, EVERYTHING, last, 0, false, Instant::now, settings, () -> {});
    }

    private Optional<CutOff> step(FeedReader reader) {
        return reader.step(window, true, 0, (selection, from) -> Optional.empty());
    }

    private static FeedEvent event(long offset, String text) {
        var mark = new JournalPosition(offset, new UUID(0, offset).toString());
        return new FeedEvent(
                mark,
                new EventKeys("order.placed.v2", "", null, null),
                Blocks.event(mark, "order.placed.v2", text.getBytes(StandardCharsets.UTF_8)));
    }
}
