package dev.warren;

import static dev.warren.saga.Trips.*;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Trips.*;
import dev.warren.saga.WaitingSagas;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sagas on a real broker and database. The service is also its own hotel and airline. */
class SagasIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Trip trip = new Trip(UUID.randomUUID(), 100, null);

    SagasIT() throws SQLException {}

    private WarrenBuilder service(SagaDefinition<?> saga) {
        return workshop.service().saga(saga).publishes(RoomReserved.class, FlightBooked.class, FlightRefused.class);
    }

    private WarrenBuilder trips(SagaDefinition<Trip> saga) {
        return service(saga)
                .effect(CHARGE, (it, key) -> calls.add("charge"))
                .effect(REFUND, (it, key) -> calls.add("refund"));
    }

    private <T> boolean start(Warren warren, SagaDefinition<T> saga, T data) throws SQLException {
        return Sql.transact(workshop.database, transaction -> warren.startSaga(transaction, saga, data));
    }

    private static SagaInstance awaitStep(Warren warren, String saga, Object key, SagaStatus status, String step) {
        return await().until(
                        () -> warren.sagas().find(saga, key),
                        found -> found.filter(it -> it.status() == status && Objects.equals(it.step(), step))
                                .isPresent())
                .orElseThrow();
    }

    @Test
    void a_saga_starts_once_in_the_callers_transaction_and_runs_beside_handlers() throws Exception {
        Warren warren = workshop.start(trips(TRIP)
                .on(ReserveRoom.class, (it, tx) -> tx.publish(new RoomReserved(it.trip(), "12")))
                .on(BookFlight.class, (it, tx) -> tx.publish(new FlightBooked(it.trip())))
                .on(RoomReserved.class, (it, tx) -> Workshop.store(tx, "seen " + it.room()))
                .on(TripBooked.class, (it, tx) -> Workshop.store(tx, "booked " + it.room())));
        try (var connection = workshop.database.getConnection()) {
            assertThatThrownBy(() -> warren.startSaga(connection, TRIP, trip)).hasMessageContaining("auto-commit");
            connection.setAutoCommit(false);
            assertThat(warren.startSaga(connection, TRIP, trip)).isTrue();
            connection.rollback();
        }
        assertThat(warren.sagas().find("trip", trip.id())).isEmpty();

        assertThat(start(warren, TRIP, trip)).isTrue();
        assertThat(start(warren, TRIP, trip)).isFalse();

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("seen 12", "booked 12"));
        assertThat(calls).containsExactly("charge");
        assertThat(warren.sagas().find("trip", trip.id()).orElseThrow().history())
                .map(it -> it.input() + " " + it.actions())
                .containsExactly(
                        "start [publish ReserveRoom]",
                        "RoomReserved [publish BookFlight]",
                        "FlightBooked [call charge]",
                        "pay: call succeeded [publish TripBooked]");
    }

    @Test
    void a_cancellation_of_an_unknown_key_throws_unless_the_caller_lets_it_prevent_the_start() throws Exception {
        Warren warren = workshop.start(trips(TRIP));

        assertThatThrownBy(() -> warren.transact(it -> warren.cancelSaga(it, TRIP, trip.id(), "a typo")))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessageContaining("cancelOrPreventSaga");
        assertThat(warren.sagas().find("trip", trip.id())).isEmpty();

        warren.transact(it -> warren.cancelOrPreventSaga(it, TRIP, trip.id(), "early"));
        start(warren, TRIP, trip);
        assertThat(awaitStep(warren, "trip", trip.id(), SagaStatus.COMPENSATED, null)
                        .reason())
                .isEqualTo("early");
    }

    record Order(String name) {}

    private static SagaDefinition<Order> noting(String name) {
        return SagaDefinition.of(name, Order.class, Order::name)
                .startsOn(Job.class, job -> new Order(job.name()))
                .step("note", s -> s.publish(Note.class, order -> new Note("one subject for all")));
    }

    @Test
    void every_saga_gets_its_own_copy_of_an_event_and_equal_events_of_instances_stay_apart() throws Exception {
        var notes = new AtomicInteger();
        Warren warren = workshop.start(
                service(noting("a")).saga(noting("b")).on(Note.class, (it, tx) -> notes.incrementAndGet()));

        workshop.publish(Workshop.jobs(50));
        workshop.publish(Workshop.jobs(50));
        warren.awaitIdle(Await.LIMIT);

        assertThat(notes).hasValue(100);
    }

    @Test
    @Tag("broker-version")
    void a_saga_takes_enough_messages_for_full_batches_and_waits_for_a_callers_open_start() throws Exception {
        var notes = new AtomicInteger();
        var saga = noting("a");
        Warren warren = workshop.start(service(saga).on(Note.class, (it, tx) -> notes.incrementAndGet()));
        var vhost = workshop.vhost;
        try (var broker = vhost.admin()
                        .connections(vhost.host(), vhost.port(), vhost.name())
                        .newConnection();
                var caller = workshop.database.getConnection()) {
            var channel = broker.createChannel();
            String queue = "workshop.handler.saga.a.events";
            warren.pause("saga.a");
            await().until(() -> channel.consumerCount(queue) == 0);
            workshop.publish(Workshop.jobs(260));
            await().until(() -> channel.messageCount(queue) == 260);
            caller.setAutoCommit(false);
            warren.startSaga(caller, saga, new Order("job 0"));

            warren.resume("saga.a");
            await().until(() -> channel.messageCount(queue) == 0);
            caller.commit();
        }

        warren.awaitIdle(Await.LIMIT);
        assertThat(notes).hasValue(260);
    }

    @Test
    void a_timeout_compensates_and_a_failing_compensation_waits_for_the_operator() throws Exception {
        var saga = SagaDefinition.of("trip", Trip.class, Trip::id)
                .step(
                        "pay",
                        s -> s.call(CHARGE, t -> t)
                                .timeout(ofMinutes(5))
                                .compensate(REFUND, t -> t)
                                .compensationRetries(Retries.times(1, ofMillis(1))))
                .step("room", s -> s.completesOn(RoomReserved.class).timeout(ofMillis(1)));
        Warren warren =
                workshop.start(service(saga).effect(CHARGE, (it, key) -> {}).effect(REFUND, (it, key) -> {
                    calls.add(key);
                    throw new IOException("the provider is down");
                }));
        Sagas sagas = warren.sagas();
        start(warren, saga, trip);

        var parked = awaitStep(warren, "trip", trip.id(), SagaStatus.PARKED, "pay");
        assertThat(parked.reason()).isEqualTo("room timed out");
        assertThat(parked.steps().get("pay").problem()).contains("the provider is down");
        await().until(() -> workshop.meters.get("warren.sagas.parked").gauge().value() == 1);

        sagas.retry("trip", trip.id(), "pay", "operator");
        await().until(() -> calls.size() == 3);
        assertThat(Set.copyOf(calls)).as("idempotency keys").hasSize(1);
        assertThatThrownBy(() -> sagas.cancel("trip", trip.id(), "again", "operator"))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> sagas.retry("trip", "other", "pay", "operator"))
                .isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(() -> sagas.retry("trip", trip.id(), "py", "operator"))
                .hasMessageContaining("its steps are [pay, room]");
        sagas.markCompensated("trip", trip.id(), "pay", "refunded by bank transfer", "operator");

        assertThat(awaitStep(warren, "trip", trip.id(), SagaStatus.COMPENSATED, null)
                        .auditLog())
                .map(it -> it.action() + " " + it.actor() + " " + it.note())
                .containsExactly("RETRY operator null", "MARK_COMPENSATED operator refunded by bank transfer");
    }

    @Test
    void waiting_instances_are_listed_and_forecast_and_a_release_must_say_where_they_go() throws Exception {
        Warren first = workshop.start(trips(TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)));
        var ids = IntStream.range(0, 5).mapToObj(i -> new UUID(7, i)).toList();
        for (UUID id : ids) {
            start(first, TRIP, new Trip(id, 100, null));
        }
        for (UUID id : ids.subList(0, 3)) {
            workshop.publish(new RoomReserved(id, "12"));
            awaitStep(first, "trip", id, SagaStatus.RUNNING, "flight");
        }

        var waiting = first.sagas().waiting();
        assertThat(waiting).map(it -> it.count() + " " + it.step()).containsExactly("3 flight", "2 room");
        var page = first.sagas().list(waiting.getFirst(), null, 2);
        assertThat(page).hasSize(2);
        assertThat(first.sagas().list(waiting.getFirst(), page.getLast(), 2))
                .map(WaitingSagas.Member::key)
                .containsExactly(ids.get(2).toString());
        assertThat(first.sagas().forecast(waiting.getFirst()).summary())
                .isEqualTo("Without a reply, from %s: 3 will be compensated; 3 x publish CancelFlight;"
                                .formatted(waiting.getFirst().nextDeadline())
                        + " 3 x publish ReleaseRoom; 3 x publish TripCancelled");
        first.close();

        record Journey(UUID id, long price, String room) {}
        var next = SagaDefinition.of("trip", Journey.class, Journey::id)
                .step(
                        "hotel",
                        s -> s.publish(ReserveRoom.class, it -> new ReserveRoom(it.id()))
                                .completesOn(RoomReserved.class)
                                .failsOn(RoomRefused.class)
                                .timeout(ofMinutes(5))
                                .compensate(ReleaseRoom.class, it -> new ReleaseRoom(it.id())))
                .onSuccess(Note.class, it -> new Note(it.id() + " costs " + it.price()));
        assertThat(workshop.service().checkSagas())
                .singleElement()
                .asString()
                .contains("5 active instances", "removedSaga(\"trip\")");
        assertThat(workshop.service().removedSaga("trip").checkSagas()).isEmpty();
        var renamed = next.renamedStep("room", "hotel");
        assertThatThrownBy(() -> service(renamed).start())
                .hasMessageContaining("3 active instances, each of which waits in step flight")
                .hasMessageContaining("2 active instances, each of which has the field \"cents\"");

        var complete = renamed.removedStep("flight").migrateData(2, json -> json.set("price", json.remove("cents")));
        Warren second = workshop.start(service(complete).on(Note.class, (it, tx) -> Workshop.store(tx, it.name())));
        awaitStep(second, "trip", ids.get(4), SagaStatus.RUNNING, "hotel");
        workshop.publish(new RoomReserved(ids.get(4), "13"));
        await().untilAsserted(() -> assertThat(workshop.done())
                .containsExactlyInAnyOrderElementsOf(Stream.of(0, 1, 2, 4)
                        .map(i -> ids.get(i) + " costs 100")
                        .toList()));
    }

    @Test
    void a_renamed_step_keeps_its_idempotency_key_and_the_time_that_an_outage_added() throws Exception {
        Function<String, SagaDefinition<Trip>> payingIn = step -> SagaDefinition.of("trip", Trip.class, Trip::id)
                .step(
                        step,
                        s -> s.call(CHARGE, t -> t)
                                .timeout(ofMinutes(5))
                                .retries(Retries.times(5, ofMinutes(5)))
                                .noCompensation());
        var unanswered = CHARGE.handledBy((it, key) -> {
            calls.add(key);
            throw new IOException("no answer");
        });
        var old = payingIn.apply("pay");
        Warren first = workshop.start(service(old).effect(unanswered));
        start(first, old, trip);
        await().until(() -> calls.size() == 1);
        first.close();
        workshop.execute("update warren_sagas set deadline = deadline + interval '1 hour'");

        var renamed = payingIn.apply("charge").renamedStep("pay", "charge");
        Warren second = workshop.start(service(renamed).effect(unanswered));
        assertThat(awaitStep(second, "trip", trip.id(), SagaStatus.RUNNING, "charge")
                        .deadline())
                .isAfter(Instant.now().plus(ofMinutes(30)));
        for (int attempt : List.of(2, 3)) {
            second.sagas().retry("trip", trip.id(), "charge", "operator");
            await().until(() -> calls.size() == attempt);
        }

        assertThat(Set.copyOf(calls)).as("idempotency keys").hasSize(1);
    }

    @Test
    void the_instances_of_a_removed_saga_are_not_listed_as_waiting() throws Exception {
        Warren first = workshop.start(trips(TRIP));
        start(first, TRIP, trip);

        assertThat(workshop.start(service(noting("a")).removedSaga("trip"))
                        .sagas()
                        .waiting())
                .isEmpty();
    }

    @Test
    void data_that_cannot_be_read_back_is_refused_when_the_saga_starts() throws Exception {
        interface Payment {}
        record Card(String number) implements Payment {}
        record Basket(String id, Payment payment) {}
        var saga = SagaDefinition.of("basket", Basket.class, Basket::id)
                .step("room", s -> s.completesOn(RoomReserved.class).timeout(ofMinutes(5)));
        Warren warren = workshop.start(service(saga));

        assertThatThrownBy(() -> start(warren, saga, new Basket("b", new Card("4242"))))
                .hasMessageContainingAll("Basket cannot be read back", "\"payment\"")
                .hasMessageNotContaining("4242");
    }

    @Test
    void a_reply_that_cannot_be_handled_becomes_a_dead_letter_of_its_saga_and_can_be_redriven() throws Exception {
        var broken = new AtomicBoolean(true);
        var saga = SagaDefinition.of("trip", Trip.class, Trip::id)
                .step(
                        "room",
                        s -> s.timeout(ofMinutes(5)).completesOn(RoomReserved.class, (t, reserved) -> {
                            if (broken.get()) {
                                throw new NonRetryableException("no such room");
                            }
                            return t;
                        }));
        Warren warren = workshop.start(service(saga));
        start(warren, saga, trip);
        workshop.publish(new RoomReserved(trip.id(), "12"));

        DeadLetter letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.handler()).isEqualTo("workshop/saga.trip");
        assertThat(letter.reason()).isEqualTo("no such room");
        assertThat(warren.deadLetters().forecast(Filter.PARKED).handled()).isZero();
        broken.set(false);
        assertThat(warren.deadLetters().forecast(Filter.PARKED).handled()).isOne();
        awaitStep(warren, "trip", trip.id(), SagaStatus.RUNNING, "room");

        warren.deadLetters().redrive(letter.id(), false, "operator");
        awaitStep(warren, "trip", trip.id(), SagaStatus.COMPLETED, null);
    }

    @Event("workshop.guest-erased.v1")
    record GuestErased(UUID guest) {}

    @Test
    void an_erased_instance_is_deleted_once_it_has_ended_and_an_outage_moves_its_timers() throws Exception {
        Warren warren = workshop.start(trips(TRIP)
                .publishes(GuestErased.class)
                .erasesSubjectOn(GuestErased.class)
                .set("messaging.retention.interval", Duration.ofSeconds(1)));
        var other = new Trip(UUID.randomUUID(), 1, "nul \0 and 😀");
        start(warren, TRIP, trip);
        start(warren, TRIP, other);
        Instant due = warren.sagas().find("trip", other.id()).orElseThrow().deadline();
        workshop.execute("""
                update warren_sagas set timeout_since = timeout_since - interval '2 hours';
                update publishing set last_at = last_at - interval '1 hour'""");
        await().until(() -> warren.sagas()
                .find("trip", other.id())
                .orElseThrow()
                .steps()
                .get("room")
                .due()
                .isAfter(due.plus(ofMinutes(59))));

        workshop.publish(new GuestErased(trip.id()));
        for (Trip each : List.of(other, trip)) {
            boolean cancelled =
                    Sql.transact(workshop.database, it -> warren.cancelSaga(it, TRIP, each.id(), "by the guest"));
            assertThat(cancelled).isTrue();
        }

        await().until(() -> warren.sagas().find("trip", trip.id()).isEmpty());
        assertThat(awaitStep(warren, "trip", other.id(), SagaStatus.COMPENSATED, null)
                        .reason())
                .isEqualTo("by the guest");
    }

    record Tally(String name, int jobs, Instant closesAt) {}

    record Close(String name) {}

    /** Counts the jobs of one name, until a deadline after the second. */
    record Tallying() implements Decider<String, Tally, Object, Void> {

        @Override
        public Object toInput(Object event, long sequence) {
            return event;
        }

        @Override
        public String key(Object input) {
            return input instanceof Job job ? job.name() : ((Close) input).name();
        }

        @Override
        public Decision<Tally, Void> decide(Tally tally, Object input, Instant now) {
            return input instanceof Job job
                    ? Decision.become(new Tally(job.name(), tally == null ? 1 : 2, tally == null ? null : now))
                    : Decision.<Tally, Void>become(new Tally(tally.name(), 0, null))
                            .publish(new Note(tally.jobs() + " jobs"), 1, now);
        }
    }

    @Test
    void a_hand_written_decider_uses_the_same_store() throws Exception {
        var tallies = DeciderDefinition.of("tally", Tally.class, new Tallying())
                .consumes(Job.class)
                .publishes(Note.class)
                .waitsIn(it -> it.jobs() == 0 ? null : "counting")
                .deadline(Tally::closesAt, it -> new Close(it.name()));
        Warren warren =
                workshop.start(trips(TRIP).saga(tallies).on(Note.class, (it, tx) -> Workshop.store(tx, it.name())));

        assertThat(warren.sagas().submit(tallies, new Job("a")).get()).isEqualTo(new Tally("a", 1, null));
        assertThat(warren.sagas().waiting()).map(WaitingSagas::step).containsExactly("counting");
        workshop.publish(new Job("a"));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("2 jobs"));
        awaitStep(warren, "tally", "a", SagaStatus.COMPLETED, null);
    }

    /** Publishes the header of each job. */
    record Echoing() implements Decider<String, Tally, Note, Void> {

        @Override
        public Note toInput(Object event, long sequence, Map<String, String> headers) {
            return new Note(headers.toString());
        }

        @Override
        public String key(Note input) {
            return input.name();
        }

        @Override
        public Decision<Tally, Void> decide(Tally tally, Note input, Instant now) {
            return Decision.<Tally, Void>become(new Tally(input.name(), 0, null))
                    .publish(input, 1, now);
        }
    }

    @Test
    void a_hand_written_decider_sees_the_applications_headers() throws Exception {
        var echoes = DeciderDefinition.of("echo", Tally.class, new Echoing())
                .consumes(Job.class)
                .publishes(Note.class)
                .waitsIn(it -> null);
        Warren warren = workshop.start(trips(TRIP)
                .saga(echoes)
                .publishes(Job.class)
                .on(Note.class, (it, tx) -> Workshop.store(tx, it.name())));

        Sql.transact(workshop.database, it -> {
            warren.publish(it, new Job("a"), Map.of("tenant", "acme"));
            return true;
        });

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("{tenant=acme}"));
    }

    /** Requests each job as an effect, and stores nothing. */
    record Calling() implements Decider<String, String, Job, Job>, States<String, String, Job> {

        @Override
        public String key(Job input) {
            return input.name();
        }

        @Override
        public Decision<String, Job> decide(String state, Job input, Instant now) {
            return Decision.<String, Job>become("calling").perform(input);
        }

        @Override
        public Map<String, String> load(Connection transaction, Collection<Job> inputs) {
            return Map.of();
        }

        @Override
        public void save(Connection transaction, Collection<Change<String>> changes) {}
    }

    @Test
    void a_decider_whose_effects_could_be_lost_is_refused() throws Exception {
        var calling = DeciderDefinition.of("calling", String.class, new Calling());

        assertThatThrownBy(() -> workshop.service().saga(calling.effects(it -> it)))
                .hasMessageContaining("Add .deadline(…)");
        assertThatThrownBy(() -> Warren.service("calls").start(new Calling(), new Calling(), it -> it))
                .hasMessageContaining("Implement due(…)");
        var timeless = DeciderDefinition.of("timeless", String.class, new Calling())
                .effects(it -> it)
                .deadline(it -> null, Job::new);
        Warren warren = workshop.start(workshop.service().saga(calling).saga(timeless));
        assertThatThrownBy(() -> warren.sagas().submit(timeless, new Job("a")).get())
                .hasMessageContaining("give the new state a deadline");
        assertThatThrownBy(() -> warren.sagas().submit(calling, new Job("a")).get())
                .hasMessageContaining("Add effects(…)");
    }

    @Test
    void an_incomplete_service_is_refused_before_it_starts() {
        assertThatThrownBy(() -> service(TRIP).start())
                .hasMessage("Saga trip calls the effect charge, which has no handler. Add one with effect(…)");
        assertThatThrownBy(() -> service(TRIP).saga(TRIP)).hasMessageContaining("two sagas named trip");
        assertThatThrownBy(() -> trips(TRIP)
                        .handler("saga.trip", Job.class, it -> it.transactional((job, tx) -> {}))
                        .start())
                .hasMessageContaining("is used by a saga");
    }
}
