package dev.warren.internal.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.publish.RecurringRows.Pending;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Releases and restarts of a service with recurring events, on a simulated outbox and clock. */
class RecurringPlannerTest {

    private static final Instant MIDNIGHT = Instant.parse("2030-05-01T00:00:00Z");

    @Event("farm.fed.v1")
    record Fed(String animals) {}

    @Event("farm.milked.v1")
    record Milked(String animals) {}

    private record Stored(Pending row, Object event) {}

    private final Map<UUID, Stored> outbox = new LinkedHashMap<>();
    private final List<Runnable> running = new ArrayList<>();
    private final List<String> published = new ArrayList<>();
    private Instant now = MIDNIGHT;

    private static UnaryOperator<Instant> daily(String time) {
        return after -> {
            Instant today =
                    after.truncatedTo(DAYS).plusSeconds(LocalTime.parse(time).toSecondOfDay());
            return today.isAfter(after) ? today : today.plus(1, DAYS);
        };
    }

    private static RecurringEvent feed(String animals, String time) {
        return new RecurringEvent(daily(time), at -> new Fed(animals));
    }

    private static RecurringEvent milk(String time) {
        return new RecurringEvent(daily(time), at -> new Milked("cows"));
    }

    private static RecurringEvent named(String name, RecurringEvent repeat) {
        return new RecurringEvent(name, repeat.schedule(), repeat.event());
    }

    private Peers peers = Peers.NONE;

    private Runnable start(RecurringEvent... repeats) {
        now = now.plusSeconds(1);
        Instant start = now;
        var planner = new RecurringPlanner(
                "farm",
                List.of(repeats),
                event -> event.getClass().getAnnotation(Event.class).value(),
                start);
        var nextCheck = new Instant[] {now};
        return run(() -> {
            if (!now.isBefore(nextCheck[0]) || now.getEpochSecond() % 600 == 300) {
                var plan =
                        planner.plan(outbox.values().stream().map(Stored::row).toList(), peers, now);
                plan.deletes().forEach(row -> outbox.remove(row.id()));
                for (var insert : plan.inserts()) {
                    var next = insert.occurrence();
                    var row = new Pending(insert.id(), next.name(), next.type(), next.due(), start);
                    outbox.putIfAbsent(row.id(), new Stored(row, next.event()));
                }
                planner.committed(plan);
                nextCheck[0] = plan.nextCheck(now);
            }
        });
    }

    /** Starts an instance of the version of Warren that had no names. */
    private Runnable startReleased(RecurringEvent... repeats) {
        var stored = new Instant[repeats.length];
        return run(() -> {
            for (int i = 0; i < repeats.length; i++) {
                if (stored[i] == null || !stored[i].isAfter(now)) {
                    stored[i] = repeats[i].schedule().after(now);
                    Object event = repeats[i].event().apply(stored[i]);
                    String type = event.getClass().getAnnotation(Event.class).value();
                    var id = UUID.nameUUIDFromBytes(("farm " + type + " " + i + " " + stored[i]).getBytes(UTF_8));
                    outbox.putIfAbsent(id, new Stored(new Pending(id, null, type, stored[i], Instant.MIN), event));
                }
            }
        });
    }

    private Runnable run(Runnable instance) {
        instance.run();
        running.add(instance);
        return instance;
    }

    private void stop(Runnable instance) {
        running.remove(instance);
    }

    /** Lets time pass until the given hour, counted from the first midnight. */
    private void until(int hour) {
        Instant end = MIDNIGHT.plus(Duration.ofHours(hour));
        while (now.isBefore(end)) {
            now = now.plusSeconds(1);
            running.forEach(Runnable::run);
            outbox.values().removeIf(it -> !running.isEmpty() && !it.row().due().isAfter(now) && publish(it));
        }
    }

    private boolean publish(Stored stored) {
        String animals = stored.event() instanceof Fed fed ? fed.animals() : "milk";
        return published.add(animals + " " + stored.row().due().toString().substring(9, 16));
    }

    @Test
    void a_function_that_throws_loses_only_its_own_occurrences_and_none_that_another_instance_has_stored() {
        Instant broken = MIDNIGHT.plus(Duration.ofHours(34));
        start(
                new RecurringEvent(daily("10:00"), at -> {
                    if (at.equals(broken)) {
                        throw new AssertionError("no cows today");
                    }
                    return new Milked("cows");
                }),
                feed("pigs", "12:00"));
        until(59);
        start(
                new RecurringEvent(
                        after -> now.isAfter(MIDNIGHT.plus(Duration.ofHours(80)))
                                ? null
                                : daily("10:00").apply(after),
                        at -> new Milked("cows")),
                feed("pigs", "12:00"));
        until(109);

        assertThat(published)
                .containsExactly(
                        "milk 1T10:00",
                        "pigs 1T12:00",
                        "pigs 2T12:00",
                        "milk 3T10:00",
                        "pigs 3T12:00",
                        "milk 4T10:00",
                        "pigs 4T12:00",
                        "milk 5T10:00",
                        "pigs 5T12:00");
    }

    @ParameterizedTest(name = "from {0} to {1} at {2} o'clock")
    @CsvSource({
        "10:00, 12:00, 9, 1T12:00, 2T12:00",
        "10:00, 12:00, 11, 1T10:00, 2T12:00",
        "10:00, 12:00, 13, 1T10:00, 2T12:00",
        "10:00, 08:00, 7, 1T08:00, 2T08:00",
        "10:00, 08:00, 9, 1T10:00, 2T08:00",
        "10:00, 08:00, 11, 1T10:00, 2T08:00"
    })
    void a_moved_event_is_published_once_a_day(String from, String to, int release, String first, String second) {
        for (String previous : List.of("stopped", "running", "released and running")) {
            outbox.clear();
            running.clear();
            published.clear();
            now = MIDNIGHT;
            var old = previous.startsWith("released") ? startReleased(milk(from)) : start(milk(from));
            until(release);
            if (previous.equals("stopped")) {
                stop(old);
            }
            start(milk(to));
            start(milk(to));
            until(48);

            assertThat(published).as(previous).containsExactly("milk " + first, "milk " + second);
        }
    }

    @Test
    void a_more_frequent_schedule_starts_at_once() {
        stop(start(milk("23:00")));
        start(new RecurringEvent(at -> at.truncatedTo(HOURS).plusSeconds(3600), at -> new Milked("")));
        until(2);

        assertThat(published).containsExactly("milk 1T01:00", "milk 1T02:00");
    }

    @Test
    void reordered_events_are_published_once_next_to_instances_of_both_earlier_releases() {
        startReleased(feed("hens", "06:00"), feed("pigs", "20:00"), milk("06:00"));
        start(feed("hens", "06:00"), feed("pigs", "20:00"), milk("06:00"));
        start(milk("06:00"), feed("pigs", "20:00"), feed("hens", "06:00"));
        until(48);

        assertThat(published)
                .containsExactlyInAnyOrder(
                        "hens 1T06:00", "milk 1T06:00", "pigs 1T20:00", "hens 2T06:00", "milk 2T06:00", "pigs 2T20:00");
    }

    @Test
    void a_new_event_at_the_position_and_time_of_another_does_not_replace_it() {
        stop(start(named("hens", feed("hens", "06:00"))));
        start(named("pigs", feed("pigs", "06:00")), named("hens", feed("hens", "06:00")));
        until(24);

        assertThat(published).containsExactlyInAnyOrder("hens 1T06:00", "pigs 1T06:00");
    }

    @Test
    void an_event_that_gets_a_name_is_the_same_event() {
        start(feed("hens", "06:00"));
        start(milk("05:00"), named("hens", feed("hens", "06:00")));
        until(48);

        assertThat(published).containsExactly("milk 1T05:00", "hens 1T06:00", "milk 2T05:00", "hens 2T06:00");
    }

    @Test
    void a_removed_event_ends_with_the_last_instance_that_declares_it() {
        var old = start(feed("hens", "06:00"), feed("pigs", "20:00"));
        start(feed("pigs", "20:00"));
        until(21);
        stop(old);
        until(48);

        assertThat(published).containsExactly("hens 1T06:00", "pigs 1T20:00", "pigs 2T20:00");
    }

    @Test
    void an_instance_without_recurring_events_does_not_suppress_those_of_another() {
        start(milk("06:00"));
        start();
        until(48);

        assertThat(published).containsExactly("milk 1T06:00", "milk 2T06:00");
    }

    @Test
    void a_relative_schedule_is_neither_multiplied_by_instances_nor_postponed_by_restarts() {
        var everyFiveHours = new RecurringEvent(at -> at.plus(Duration.ofHours(5)), at -> new Milked("cows"));
        start(everyFiveHours);
        for (int hour = 1; hour <= 12; hour++) {
            var other = start(everyFiveHours);
            until(hour);
            stop(other);
        }

        assertThat(published).containsExactly("milk 1T05:00", "milk 1T10:00");
    }

    @Test
    void an_occurrence_from_before_the_clock_was_set_back_is_taken_over() {
        now = MIDNIGHT.plus(400, DAYS);
        stop(start(milk("06:00")));
        now = MIDNIGHT;
        start(milk("06:00"));
        until(48);

        assertThat(published).containsExactly("milk 1T06:00", "milk 2T06:00");
        assertThat(outbox).hasSize(1);
    }

    @Test
    void a_small_step_back_does_not_repeat_the_occurrence_that_it_crosses() {
        var before = start(milk("06:00"));
        until(6);
        stop(before);
        now = now.minusSeconds(600);
        start(milk("06:00"));
        until(48);

        assertThat(published).containsExactly("milk 1T06:00", "milk 2T06:00");
    }

    @Test
    void one_missed_occurrence_is_made_up_for() {
        stop(start(milk("06:00")));
        until(60);
        start(milk("06:00"));
        until(80);

        assertThat(published).containsExactly("milk 1T06:00", "milk 4T06:00");
    }

    @Test
    void a_rollback_to_the_version_without_names_stores_no_second_row() {
        stop(start(milk("06:00"), named("hens", feed("hens", "07:00"))));
        startReleased(milk("06:00"), feed("hens", "07:00"));
        until(24);

        assertThat(published).containsExactly("milk 1T06:00", "hens 1T07:00");
    }

    @Test
    void a_name_must_be_valid_and_unique() {
        var farm = Warren.service("farm").recurring("hens", daily("06:00"), at -> new Fed("hens"));

        assertThatThrownBy(() -> farm.recurring("hens", daily("07:00"), at -> new Fed("hens")))
                .hasMessageContaining("Two recurring events are named \"hens\"");
        for (String name : List.of(" ", "hens#1", "h".repeat(101))) {
            assertThatThrownBy(() -> farm.recurring(name, daily("07:00"), at -> new Fed("hens")))
                    .hasMessageContaining("but was \"" + name + "\"");
        }
    }

    @Test
    void the_event_of_another_instance_is_kept_while_that_runs() {
        stop(start(named("milking", milk("23:00"))));
        var milking = Set.of(new Declared(Declared.Kind.RECURRING, "milking"));
        peers = new Peers(Set.of(), milking, milking, Instant.EPOCH);
        Runnable other = start();
        assertThat(outbox).hasSize(1);

        now = outbox.values().iterator().next().row().due().minusSeconds(2);
        peers = Peers.NONE;
        other.run();

        assertThat(outbox).isEmpty();
    }
}
