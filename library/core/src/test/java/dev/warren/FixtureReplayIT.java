package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.ReplayResult;
import dev.warren.messaging.NonRetryableException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The test kit's replay, for a service in plain Java. */
class FixtureReplayIT {

    private static final Flow CONFIRMED = Flow.named("confirmed");

    @Event("order.placed.v2")
    record Placed(UUID orderId) {}

    @Event("order.confirmed.v1")
    record Confirmed(UUID orderId) {}

    @Event("workshop.packed.v1")
    record Packed(UUID order, UUID parcel, int boxes, Instant at) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    private Warren warren;

    FixtureReplayIT() throws SQLException {}

    private ReplayResult replay(Flow flow) throws InterruptedException {
        return flow.replay("workshop", workshop.vhost, warren::awaitIdle);
    }

    /** Returns the shop's events and the published ones, as a recording of that run would have them. */
    private static Flow recording(ReplayResult run) {
        String cause = CONFIRMED.events().stream()
                .filter(it -> it.isA("order.confirmed"))
                .findFirst()
                .orElseThrow()
                .id();
        Stream<FlowEvent> own = run.published().stream().map(it -> it.with("causationid", cause));
        return new Flow(
                "packed", Stream.concat(CONFIRMED.events().stream(), own).toList());
    }

    @Test
    void each_handler_gets_its_recorded_events_in_order_and_has_finished_when_the_call_returns() throws Exception {
        warren = workshop.start(workshop.service()
                .on(Confirmed.class, (it, transaction) -> Workshop.store(transaction, "confirmed " + it.orderId()))
                .handler(
                        "picking",
                        Placed.class,
                        h -> h.transactional(
                                (it, transaction) -> Workshop.store(transaction, "placed " + it.orderId()))));
        Flow duplicated = Flow.named("duplicated-confirmed");

        ReplayResult result = replay(duplicated);

        assertThatThrownBy(result::assertPublishedAsRecorded).hasMessageContaining("There is nothing to compare");
        assertThat(workshop.done()).containsExactly("placed " + duplicated.order(), "confirmed " + duplicated.order());
    }

    @Test
    void generated_ids_and_ignored_fields_may_differ_but_another_value_or_event_is_a_diff() throws Exception {
        var boxes = new AtomicInteger(2);
        warren = workshop.start(workshop.service()
                .publishes(Packed.class)
                .on(
                        Confirmed.class,
                        (it, transaction) -> transaction.publish(
                                new Packed(it.orderId(), UUID.randomUUID(), boxes.get(), Instant.now()))));
        ReplayResult first = replay(CONFIRMED);
        assertThatThrownBy(first::assertPublishedAsRecorded)
                .hasMessageContaining("+  \"type\" : \"workshop.packed.v1\"");
        Flow recorded = recording(first);

        replay(recorded).assertPublishedAsRecorded("at");

        boxes.set(3);
        ReplayResult changed = replay(recorded);
        assertThatThrownBy(() -> changed.assertPublishedAsRecorded("at"))
                .hasMessageContainingAll("-    \"boxes\" : 2,", "+    \"boxes\" : 3,");
    }

    @Test
    void an_event_that_names_the_order_counts_although_it_has_no_correlation_id() throws Exception {
        warren = workshop.start(workshop.service()
                .publishes(Packed.class)
                .handler(
                        Confirmed.class,
                        h -> h.nonTransactional((it, message) -> {
                            var packed = new Packed(it.orderId(), UUID.randomUUID(), 1, Instant.now());
                            var elsewhere = new FutureTask<Void>(() -> {
                                workshop.publish(packed, new Workshop.Note("about something else"));
                                return null;
                            });
                            Thread.startVirtualThread(elsewhere);
                            elsewhere.get();
                        })));

        assertThat(replay(CONFIRMED).published()).extracting(FlowEvent::type).containsExactly("workshop.packed.v1");
    }

    @Test
    void a_dead_letter_a_wrong_name_and_a_fixture_without_a_consumed_event_fail_the_replay() throws Exception {
        warren = workshop.start(workshop.service().on(Confirmed.class, (it, transaction) -> {
            throw new NonRetryableException("no boxes left");
        }));

        assertThatThrownBy(() -> replay(CONFIRMED)).hasMessageContainingAll("order.confirmed.v1", "no boxes left");
        assertThatThrownBy(() -> replay(Flow.named("payment-declined")))
                .hasMessageContaining("workshop consumes no event of the fixture payment-declined");
        assertThatThrownBy(() -> CONFIRMED.replay("work", workshop.vhost, warren::awaitIdle))
                .hasMessageContaining("Its services are " + List.of("workshop"));
    }
}
