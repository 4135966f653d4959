package dev.warren.conformance;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.Warren.Transaction;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

/**
 * The service under test. Each handler records its effect. {@code released/5/conformance-definitions.json} has the
 * released definitions of this service, so a new queue or event type must be added there too.
 */
final class Shop {

    static final String EXISTING_QUEUE = "legacy.imports";
    static final String POISON = "this order can never be handled";

    @Event("shop.placed.v1")
    record Placed(UUID id) {}

    @Event("shop.flaky.v1")
    record Flaky(UUID id) {}

    @Event("shop.poison.v1")
    record Poison(UUID id) {}

    @Event("shop.reminder.v1")
    record Reminder(UUID id, Instant due) {}

    @Event("shop.document.v1")
    record Document(UUID id, String text) {}

    @Event("shop.imported.v1")
    record Imported(UUID id) {}

    record Booked(UUID account, UUID id, int number) {}

    record Trip(UUID id, boolean affordable) {}

    @Event("shop.reserve.v1")
    record Reserve(UUID id) {}

    @Event("shop.reserved.v1")
    record Reserved(UUID id) {}

    @Event("shop.release.v1")
    record Release(UUID id) {}

    @Event("shop.trip-ended.v1")
    record TripEnded(UUID id) {}

    @Event("shop.trip-cancelled.v1")
    record TripCancelled(UUID id) {}

    private static final Effect<Trip> CHARGE = Effect.named("charge");

    static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step(
                    "room",
                    step -> step.publish(Reserve.class, trip -> new Reserve(trip.id()))
                            .completesOn(Reserved.class)
                            .timeout(ofMinutes(30))
                            .compensate(Release.class, trip -> new Release(trip.id())))
            .step(
                    "pay",
                    step -> step.call(CHARGE, trip -> trip)
                            .timeout(ofSeconds(15))
                            .retries(Retries.times(50, ofSeconds(1)))
                            .noCompensation())
            .onSuccess(TripEnded.class, trip -> new TripEnded(trip.id()))
            .onFailure(TripCancelled.class, (trip, reason) -> new TripCancelled(trip.id()));

    private Shop() {}

    /** @param mail the file to which the non-transactional handler appends the id of each event */
    static WarrenBuilder service(boolean ordered, Path mail) {
        var shop = Warren.service("shop")
                .publishes(Placed.class, Flaky.class, Poison.class, Reminder.class, Document.class)
                .publishes(Reserved.class)
                .on(Placed.class, (it, tx) -> record(tx, it.id(), "default"))
                .handler(
                        "pack",
                        Placed.class,
                        handler -> handler.concurrency(3).transactional((it, tx) -> record(tx, it.id(), "concurrent")))
                .handler(
                        "count",
                        Placed.class,
                        handler ->
                                handler.batch(5, ofMillis(50)).transactional((it, tx) -> record(tx, it.id(), "batch")))
                .handler(
                        "mail",
                        Placed.class,
                        handler -> handler.nonTransactional(
                                (it, message) -> Files.writeString(mail, it.id() + "\n", APPEND)))
                .on(Flaky.class, (it, tx) -> recordAtRetry(tx, it.id(), "retry"))
                .handler(
                        "pack",
                        Flaky.class,
                        handler -> handler.concurrency(3)
                                .retries(Retries.times(20, ofMillis(700)))
                                .transactional((it, tx) -> recordAtRetry(tx, it.id(), "named retry")))
                .handler(
                        Poison.class,
                        handler -> handler.retries(Retries.times(1, ofSeconds(1)))
                                .transactional((it, tx) -> {
                                    record(tx, it.id(), "poison");
                                    throw new IllegalStateException(POISON);
                                }))
                // Warren follows the database's clock, which it knows only approximately.
                .on(
                        Reminder.class,
                        (it, tx) -> record(
                                tx, it.id(), Instant.now().plusSeconds(1).isBefore(it.due()) ? "early" : "delayed"))
                .on(
                        Document.class,
                        (it, tx) ->
                                record(tx, it.id(), "document of " + it.text().length()))
                .consumes(Imported.class, from -> from.queue(EXISTING_QUEUE))
                .on(Imported.class, (it, tx) -> record(tx, it.id(), "imported"))
                .event(Booked.class, "shop.booked.v1", event -> {
                    if (ordered) {
                        event.ordered();
                    }
                })
                .publishes(Booked.class)
                .on(Booked.class, Shop::book);
        return shop.saga(TRIP)
                .effect(CHARGE, (trip, key) -> {
                    if (!trip.affordable()) {
                        throw new NonRetryableException("declined");
                    }
                })
                .on(Reserve.class, (it, tx) -> {
                    record(tx, it.id(), "reserved");
                    tx.publish(new Reserved(it.id()));
                })
                .on(Release.class, (it, tx) -> record(tx, it.id(), "released"))
                .on(TripEnded.class, (it, tx) -> record(tx, it.id(), "trip ended"))
                .on(TripCancelled.class, (it, tx) -> record(tx, it.id(), "trip cancelled"));
    }

    /** The first booking of an account fails once, so that the later ones have to wait. */
    private static void book(Booked booked, Transaction transaction) throws SQLException {
        Sql.update(
                transaction.connection(),
                "insert into effects (id, effect, account, number) values (?, 'ordered', ?, ?)",
                booked.id(),
                booked.account(),
                booked.number());
        if (booked.number() == 0) {
            failAtFirst(transaction);
        }
    }

    private static void recordAtRetry(Transaction transaction, UUID id, String effect) throws SQLException {
        record(transaction, id, effect);
        failAtFirst(transaction);
    }

    private static void failAtFirst(Transaction transaction) {
        if (transaction.message().attempt() == 1) {
            throw new IllegalStateException("the first attempt fails");
        }
    }

    static void record(Transaction transaction, UUID id, String effect) throws SQLException {
        Sql.update(transaction.connection(), "insert into effects (id, effect) values (?, ?)", id, effect);
    }
}
