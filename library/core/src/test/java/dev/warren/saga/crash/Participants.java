package dev.warren.saga.crash;

import dev.warren.HandlerBuilder;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Trips.*;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The hotel, the airline and the payment provider, with their own database. */
final class Participants {

    private static final String BOOKINGS = """
            create table %s (
                trip uuid primary key, requests int not null, releases int not null, held boolean not null,
                command text)""";

    private static final String PAYMENTS = """
            create table payments (
                trip uuid primary key, charges text[] not null default '{}', refunded boolean not null default false)""";

    private final DataSource database;
    private final Set<UUID> refunded = ConcurrentHashMap.newKeySet();

    Participants(DataSource database) {
        this.database = database;
    }

    /** Creates the tables, and returns the service of the hotel and the airline. */
    WarrenBuilder service() throws SQLException {
        for (String table : Set.of(BOOKINGS.formatted("rooms"), BOOKINGS.formatted("flights"), PAYMENTS)) {
            Sql.transact(database, it -> Sql.update(it, table));
        }
        return Warren.service("partners")
                .database(database)
                .publishes(RoomReserved.class, RoomRefused.class, FlightBooked.class, FlightRefused.class)
                .handler(ReserveRoom.class, batched((it, tx) -> room(it.trip()).request(tx)))
                .handler(ReleaseRoom.class, batched((it, tx) -> room(it.trip()).release(tx)))
                .handler(BookFlight.class, batched((it, tx) -> flight(it.trip()).request(tx)))
                .handler(
                        CancelFlight.class,
                        batched((it, tx) -> flight(it.trip()).release(tx)));
    }

    private static <E> Consumer<HandlerBuilder<E>> batched(HandlerBuilder.Transactional<E> handler) {
        return it -> it.batch(100, Duration.ofMillis(100)).transactional(handler);
    }

    private static Booking room(UUID trip) {
        return new Booking("rooms", trip, new RoomReserved(trip, "12"), new RoomRefused(trip));
    }

    private static Booking flight(UUID trip) {
        return new Booking("flights", trip, new FlightBooked(trip), new FlightRefused(trip));
    }

    /**
     * A late booking takes effect after its first release, so only a second compensation undoes it. A silent one has to
     * respect a release that overtook its request, because the saga never learns of it.
     */
    private record Booking(String table, UUID trip, Object accepted, Object refused) {

        private static final String COUNT = """
                insert into %s as it values (?, ?, ?, false) on conflict (trip) do update
                set requests = it.requests + excluded.requests, releases = it.releases + excluded.releases, held = false
                returning requests, releases""";

        private record Counts(long requests, long releases) {}

        void request(Warren.Transaction tx) throws SQLException {
            boolean wasReleased = count(tx, 1, 0).releases() > 0;
            String remember = "update %s set command = ? where trip = ?".formatted(table);
            Sql.update(tx.connection(), remember, tx.message().id().toString(), trip);
            switch (Behaviour.of(trip, table)) {
                case ACCEPTS -> accept(tx);
                case REFUSES -> tx.publish(refused);
                case SILENT -> hold(tx, !wasReleased);
                case LATE -> {
                    if (wasReleased) {
                        accept(tx);
                    }
                }
            }
        }

        void release(Warren.Transaction tx) throws SQLException {
            if (count(tx, 0, 1).equals(new Counts(1, 1)) && Behaviour.of(trip, table) == Behaviour.LATE) {
                hold(tx, true);
                String command = "select command from %s where trip = ?".formatted(table);
                String id = Sql.select(tx.connection(), command, row -> row.text("command"), trip)
                        .getFirst();
                tx.publish(accepted, Map.of("correlation_id", id));
            }
        }

        private void accept(Warren.Transaction tx) throws SQLException {
            hold(tx, true);
            tx.publish(accepted);
        }

        private void hold(Warren.Transaction tx, boolean held) throws SQLException {
            Sql.update(tx.connection(), "update %s set held = ? where trip = ?".formatted(table), held, trip);
        }

        private Counts count(Warren.Transaction tx, int requests, int releases) throws SQLException {
            return Sql.select(
                            tx.connection(),
                            COUNT.formatted(table),
                            row -> new Counts(row.number("requests"), row.number("releases")),
                            trip,
                            requests,
                            releases)
                    .getFirst();
        }
    }

    /** Returns the number of the latest trip for which the hotel has handled a message. */
    long latestTrip() throws SQLException {
        return Sql.select(database, "select trip from rooms order by trip desc limit 1", row -> row.id("trip")).stream()
                .mapToLong(UUID::getLeastSignificantBits)
                .sum();
    }

    /** Charges once for each idempotency key, and never after the refund. */
    void charge(UUID trip, String key, Duration timeout) throws SQLException, IOException {
        Behaviour behaviour = Behaviour.of(trip, "payments");
        if (behaviour == Behaviour.REFUSES) {
            throw new NonRetryableException("declined");
        }
        Sql.transact(database, it -> Sql.update(it, """
                insert into payments as it (trip, charges) values (?, array[?::text]) on conflict (trip) do update
                set charges = it.charges || excluded.charges
                where not it.refunded and not it.charges @> excluded.charges""", trip, key));
        if (behaviour == Behaviour.SILENT) {
            throw new IOException("no answer");
        }
        if (behaviour == Behaviour.LATE) {
            Await.until(timeout.plusSeconds(1), () -> refunded.contains(trip));
        }
    }

    void refund(UUID trip) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, """
                insert into payments (trip, refunded) values (?, true)
                on conflict (trip) do update set refunded = true""", trip));
        refunded.add(trip);
    }
}
