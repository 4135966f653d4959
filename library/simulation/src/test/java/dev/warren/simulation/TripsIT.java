package dev.warren.simulation;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.simulation.Trips.Book;
import dev.warren.simulation.Trips.Input;
import dev.warren.simulation.Trips.TimedOut;
import dev.warren.simulation.Trips.Trip;
import dev.warren.simulation.Trips.TripCancelled;
import dev.warren.simulation.Trips.TripSaga;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The saga that is simulated runs unchanged on a real broker and a real database. */
@WithBrokerAndDatabase
class TripsIT {

    static final class TripTable implements States<UUID, Trip, Input> {

        private static final Table<Trip> TRIPS = new Table<>(
                "trips",
                row -> new Trip(row.id("id"), row.flag("booked"), row.time("deadline")),
                fixed("id", "uuid", Trip::id),
                column("booked", "boolean", Trip::booked),
                column("deadline", "timestamptz", Trip::deadline));

        @Override
        public Map<UUID, Trip> load(Connection transaction, Collection<Input> inputs) throws SQLException {
            return TRIPS.lock(transaction, inputs.stream().map(Input::trip).toList()).stream()
                    .collect(Collectors.toMap(Trip::id, trip -> trip));
        }

        @Override
        public void save(Connection transaction, Collection<Change<Trip>> changes) throws SQLException {
            TRIPS.save(transaction, changes);
        }

        @Override
        public List<Input> due(Connection connection, Instant now, int limit) throws SQLException {
            String passed = "select id from trips where deadline <= ? order by deadline limit ?";
            return Sql.select(connection, passed, row -> new TimedOut(row.id("id")), now, limit);
        }

        @Override
        public void postpone(Connection transaction, Duration by) throws SQLException {
            String extend = "update trips set deadline = deadline + ? * interval '1 ms' where deadline is not null";
            Sql.update(transaction, extend, by.toMillis());
        }
    }

    @Test
    void a_trip_without_a_room_is_cancelled_by_its_deadline(DataSource trips, DataSource rooms, TestVhost vhost)
            throws Exception {
        Sql.transact(
                trips,
                it -> Sql.update(it, "create table trips (id uuid primary key, booked boolean, deadline timestamptz)"));
        String broker = vhost.amqpUri().toString();
        var cancelled = new CompletableFuture<UUID>();
        var trip = UUID.randomUUID();

        try (var hotel = Warren.service("rooms")
                .database(rooms)
                .broker(broker)
                .on(TripCancelled.class, (event, transaction) -> cancelled.complete(event.trip()))
                .start()) {
            hotel.awaitBroker(Await.LIMIT);
            try (var saga = Trips.trips()
                    .database(trips)
                    .broker(broker)
                    .start(new TripSaga(Duration.ofMillis(200)), new TripTable())) {
                assertThat(saga.commands().submit(new Book(trip)).get().deadline())
                        .isNotNull();

                assertThat(cancelled.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
                        .isEqualTo(trip);
            }
        }
    }
}
