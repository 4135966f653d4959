package dev.warren;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Continues a database dump of format 5. It holds a completed, a parked and two waiting sagas, two dead letters, an event
 * that is held behind one of them, and a delayed event. The definitions below are those of the program that stored it.
 */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedSagasIT {

    record Trip(String id, long cents, @Nullable String room) {}

    @Event("trip.reserve-room.v1")
    record ReserveRoom(String trip) {}

    @Event("trip.release-room.v1")
    record ReleaseRoom(String trip) {}

    @Event("trip.room-reserved.v1")
    record RoomReserved(String trip, String room) {}

    @Event("trip.flight-booked.v1")
    record FlightBooked(String trip) {}

    @Event("trip.flight-refused.v1")
    record FlightRefused(String trip) {}

    @Event("trip.booked.v1")
    record TripBooked(String trip, @Nullable String room) {}

    @Event("trip.cancelled.v1")
    record TripCancelled(String trip) {}

    @Event(value = "trip.noted.v1", ordered = true)
    record Noted(String trip, int number) {}

    @Event("trip.mail.v1")
    record Mail(String trip) {}

    private static final Effect<Trip> CHARGE = Effect.named("charge");
    private static final Effect<Trip> REFUND = Effect.named("refund");

    private static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step(
                    "room",
                    step -> step.publish(ReserveRoom.class, trip -> new ReserveRoom(trip.id()))
                            .completesOn(RoomReserved.class, (trip, it) -> new Trip(trip.id(), trip.cents(), it.room()))
                            .timeout(ofDays(3000))
                            .compensate(ReleaseRoom.class, trip -> new ReleaseRoom(trip.id())))
            .step(
                    "pay",
                    step -> step.call(CHARGE, trip -> trip)
                            .timeout(ofDays(1))
                            .compensate(REFUND, trip -> trip)
                            .compensationRetries(Retries.NONE))
            .step(
                    "flight",
                    step -> step.completesOn(FlightBooked.class)
                            .failsOn(FlightRefused.class)
                            .timeout(ofDays(3000)))
            .onSuccess(TripBooked.class, trip -> new TripBooked(trip.id(), trip.room()))
            .onFailure(TripCancelled.class, (trip, reason) -> new TripCancelled(trip.id()))
            .retention(ofDays(3000));

    @Test
    void stored_sagas_dead_letters_and_held_and_delayed_events_are_continued_once(TestDatabase tables, TestVhost vhost)
            throws Exception {
        ReleasedLibrary.FORMAT_5.restore("trips.sql", tables);
        DataSource database = tables.pool();
        try (var pool = (AutoCloseable) database;
                var warren = trips(database).broker(vhost.amqpUri().toString()).start()) {
            // At once: the call that this schedules must not be postponed by the age of the data.
            warren.sagas().retry("trip", "parked", "pay", "operator");
            warren.awaitBroker(Await.LIMIT);
            boolean startedAgain = warren.transact(it -> warren.startSaga(it, TRIP, new Trip("ended", 100, null)));
            assertThat(startedAgain).as("the completed saga starts again").isFalse();

            warren.transact(transaction -> {
                warren.publish(transaction, new RoomReserved("waits-for-room", "4"));
                warren.publish(transaction, new FlightBooked("waits-for-room"));
                warren.publish(transaction, new FlightBooked("waits-for-flight"));
                return true;
            });
            warren.deadLetters().redrive(Filter.PARKED, true, "operator");
            await().untilAsserted(() -> assertThat(texts(database, "select name from done"))
                    .containsExactlyInAnyOrder(
                            "charge ended",
                            "booked ended 1",
                            "charge waits-for-flight",
                            "booked waits-for-flight 3",
                            "charge waits-for-room",
                            "booked waits-for-room 4",
                            "charge parked",
                            "refund parked",
                            "release parked",
                            "cancelled parked",
                            "mail ended north",
                            "note 1 after 0",
                            "note 2 after 1"));

            Sql.transact(database, it -> Sql.update(it, """
                    update outbox set claimed_at = now() - interval '1 day' where id::text in (select id from reminder)"""));
            await().untilAsserted(() ->
                    assertThat(texts(database, "select name from done")).containsOnlyOnce("mail later null"));
        }
    }

    private static WarrenBuilder trips(DataSource database) {
        return Warren.service("trips")
                .database(database)
                .publishes(RoomReserved.class, FlightBooked.class, FlightRefused.class, Noted.class, Mail.class)
                .saga(TRIP)
                .effect(CHARGE, (trip, key) -> Sql.transact(database, it -> done(it, "charge " + trip.id())))
                .effect(REFUND, (trip, key) -> Sql.transact(database, it -> done(it, "refund " + trip.id())))
                .on(ReserveRoom.class, (request, transaction) -> {})
                .on(ReleaseRoom.class, (request, it) -> done(it.connection(), "release " + request.trip()))
                .on(TripBooked.class, (trip, it) -> done(it.connection(), "booked " + trip.trip() + " " + trip.room()))
                .on(TripCancelled.class, (trip, it) -> done(it.connection(), "cancelled " + trip.trip()))
                .on(
                        Noted.class,
                        (note, it) -> Sql.update(
                                it.connection(),
                                "insert into done select ? || count(*) from done where name like 'note%'",
                                "note " + note.number() + " after "))
                .handler(
                        "mail",
                        Mail.class,
                        handler -> handler.concurrency(2)
                                .transactional((mail, it) -> done(
                                        it.connection(),
                                        "mail " + mail.trip() + " "
                                                + it.message().headers().get("tenant"))));
    }

    private static int done(Connection transaction, String name) throws SQLException {
        return Sql.update(transaction, "insert into done values (?)", name);
    }

    private static List<String> texts(DataSource database, String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }
}
