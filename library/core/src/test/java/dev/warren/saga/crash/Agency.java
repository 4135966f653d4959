package dev.warren.saga.crash;

import static dev.warren.saga.Trips.CHARGE;
import static dev.warren.saga.Trips.REFUND;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.Trips.*;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** The service that runs the saga of the manual, with short timeouts, and stores its trips and their final events. */
final class Agency {

    static final String TABLES = """
            create sequence trip_numbers;
            create table trips (id uuid primary key, cancelled boolean not null default false);
            create table endings (trip uuid not null, ending text not null)""";

    private static final Duration BETWEEN_TRIPS = Duration.ofMillis(10);

    /** If the participants fell further behind on a slow machine, every saga would time out in its first step. */
    private static final int MOST_AHEAD = 100;

    final Warren warren;
    private final Participants provider;
    private long number;
    private final DataSource database;
    private final SagaDefinition<Trip> saga;

    Agency(String broker, DataSource database, Participants provider, Duration timeout) throws InterruptedException {
        this.database = database;
        this.provider = provider;
        saga = saga(timeout);
        warren = Warren.service("agency")
                .database(database)
                .broker(broker)
                .set("messaging.outbox.claim-age", Duration.ofSeconds(1))
                .saga(saga)
                .effect(CHARGE, (trip, key) -> provider.charge(trip.id(), key, timeout))
                .effect(REFUND, (trip, key) -> provider.refund(trip.id()))
                .on(TripBooked.class, (it, tx) -> store(tx, it.trip(), "COMPLETED"))
                .on(TripCancelled.class, (it, tx) -> store(tx, it.trip(), "COMPENSATED"))
                .start();
        warren.awaitBroker(Await.LIMIT);
    }

    // spotless:off
    private static SagaDefinition<Trip> saga(Duration timeout) {
        return SagaDefinition.of("trip", Trip.class, Trip::id)
                .step("room", s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                        .completesOn(RoomReserved.class, (t, reserved) -> new Trip(t.id(), t.cents(), reserved.room()))
                        .failsOn(RoomRefused.class).timeout(timeout)
                        .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())))
                .step("flight", s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                        .completesOn(FlightBooked.class).failsOn(FlightRefused.class).timeout(timeout)
                        .compensate(CancelFlight.class, t -> new CancelFlight(t.id())))
                .step("pay", s -> s.call(CHARGE, t -> t).timeout(timeout).retries(Retries.times(1, Duration.ofMillis(100)))
                        .compensate(REFUND, t -> t).compensationRetries(Retries.times(50, Duration.ofMillis(100))))
                .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room()))
                .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(t.id(), reason));
    }
    // spotless:on

    private static void store(Warren.Transaction tx, UUID trip, String ending) throws SQLException {
        Sql.update(tx.connection(), "insert into endings values (?, ?)", trip, ending);
    }

    /**
     * Books trips until its standard input ends, so that it never outlives its test.
     *
     * @param arguments the broker, the JDBC URLs of the agency and the participants, the timeout and the seed
     */
    public static void main(String[] arguments) throws Exception {
        var provider = new Participants(pool(arguments[2], 2));
        var agency = new Agency(arguments[0], pool(arguments[1], 6), provider, Duration.parse(arguments[3]));
        long seed = Long.parseLong(arguments[4]);
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(
                        () -> agency.bookOrExit(seed), 0, BETWEEN_TRIPS.toMillis(), TimeUnit.MILLISECONDS);
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static DataSource pool(String url, int size) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(size);
        return pool;
    }

    private void bookOrExit(long seed) {
        try {
            if (number - provider.latestTrip() < MOST_AHEAD) {
                book(seed);
            }
        } catch (SQLException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** Books the next trip. Now and then it rolls back, or starts or cancels a recent trip of either instance too. */
    void book(long seed) throws SQLException {
        number = Sql.select(database, "select nextval('trip_numbers') as next", row -> row.number("next"))
                .getFirst();
        Sql.transact(database, transaction -> {
            var trip = new Trip(new UUID(seed, number), 100, null);
            Sql.update(transaction, "insert into trips (id) values (?)", trip.id());
            warren.startSaga(transaction, saga, trip);
            if (number % 20 == 0) {
                transaction.rollback();
            }
            return trip;
        });
        if (number % 7 == 0) {
            repeatOrCancel(new UUID(seed, number - 1 - number % 5), number % 2 == 0);
        }
    }

    private void repeatOrCancel(UUID trip, boolean repeats) throws SQLException {
        Sql.transact(database, transaction -> {
            if (Sql.select(transaction, "select from trips where id = ?", row -> true, trip)
                    .isEmpty()) {
                return false;
            }
            return repeats
                    ? warren.startSaga(transaction, saga, new Trip(trip, 100, null))
                    : warren.cancelSaga(transaction, saga, trip, "by the guest")
                            && Sql.update(transaction, "update trips set cancelled = true where id = ?", trip) == 1;
        });
    }
}
