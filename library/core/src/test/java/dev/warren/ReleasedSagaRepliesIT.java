package dev.warren;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Continues a database dump of format 8 on a new broker. It holds three sagas whose commands a person answers later, an
 * update that waits for its step, a discarded dead letter and the markers of the former broker. The definition below is
 * that of the program that stored it.
 */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedSagaRepliesIT {

    record Lot(String id, int price, String note) {}

    @Event("lot.hold.v1")
    record Hold(String lot, int price) {}

    @Event("lot.held.v1")
    record Held(String lot) {}

    @Event("lot.release.v1")
    record Release(String lot, int price) {}

    @Event("lot.review.v1")
    record Review(String lot) {}

    @Event("lot.approved.v1")
    record Approved(String lot) {}

    @Event("lot.noted.v1")
    record Noted(String lot, String note) {}

    @Event("lot.withdrawn.v1")
    record Withdrawn(String lot) {}

    @Event("lot.ended.v1")
    record Ended(String lot, String how) {}

    @Event("shop.job.v1")
    record Job(String name) {}

    private static final SagaDefinition<Lot> LOT = SagaDefinition.of("lot", Lot.class, Lot::id)
            .step(
                    "hold",
                    step -> step.publish(Hold.class, lot -> new Hold(lot.id(), lot.price()))
                            .completesOn(Held.class)
                            .timeout(ofDays(3000))
                            .compensate(Release.class, lot -> new Release(lot.id(), lot.price())))
            .step(
                    "review",
                    step -> step.publish(Review.class, lot -> new Review(lot.id()))
                            .completesOn(Approved.class)
                            .timeout(ofDays(3000))
                            .noCompensation())
            .updatesOn(Noted.class, (lot, noted) -> new Lot(lot.id(), lot.price(), noted.note()), "review")
            .cancelsOn(Withdrawn.class)
            .onSuccess(Ended.class, lot -> new Ended(lot.id(), "sold (" + lot.note() + ")"))
            .onFailure(Ended.class, (lot, reason) -> new Ended(lot.id(), "withdrawn"))
            .retention(ofDays(3000));

    @Test
    void open_commands_a_kept_update_and_a_discarded_dead_letter_are_continued_once(
            TestDatabase tables, TestVhost vhost) throws Exception {
        ReleasedLibrary.FORMAT_8.restore("lots.sql", tables);
        DataSource database = tables.pool();
        try (var pool = (AutoCloseable) database;
                var warren = lots(database).broker(vhost.amqpUri().toString()).start()) {
            warren.awaitBroker(Await.LIMIT);
            UUID review = id(database, "select id from commands where lot = 'in-review'");
            UUID hold = id(database, "select id from commands where lot = 'unheld'");
            UUID deadLetter = id(database, "select id from dead_letters");

            warren.transact(transaction -> {
                warren.reply(transaction, review, new Approved("in-review"));
                warren.reply(transaction, hold, new Held("unheld"));
                warren.publish(transaction, new Withdrawn("regretted"));
                return true;
            });
            warren.deadLetters().restore(deadLetter, "operator");
            warren.deadLetters().redrive(deadLetter, true, "operator");

            await().untilAsserted(() -> assertThat(texts(database, "select name from done"))
                    .containsExactlyInAnyOrder(
                            "in-review sold (none)",
                            "review unheld",
                            "unheld sold (waited)",
                            "release regretted 100",
                            "regretted withdrawn",
                            "job discarded"));
        }
    }

    /** The dump gets older every day, so nothing in it may expire. */
    private static WarrenBuilder lots(DataSource database) {
        return Warren.service("lots")
                .database(database)
                .set("messaging.retention.inbox", ofDays(3000))
                .set("messaging.retention.dead-letters", ofDays(3000))
                .set("messaging.retention.audit", ofDays(3000))
                .publishes(Held.class, Approved.class, Noted.class, Withdrawn.class, Job.class)
                .saga(LOT)
                .on(Hold.class, (hold, transaction) -> done(transaction, "hold " + hold.lot()))
                .on(Review.class, (review, transaction) -> {
                    done(transaction, "review " + review.lot());
                    transaction.publish(new Approved(review.lot()));
                })
                .on(Job.class, (job, transaction) -> done(transaction, "job " + job.name()))
                .on(Release.class, (lot, transaction) -> done(transaction, "release " + lot.lot() + " " + lot.price()))
                .on(Ended.class, (lot, transaction) -> done(transaction, lot.lot() + " " + lot.how()));
    }

    private static void done(Warren.Transaction transaction, String name) throws SQLException {
        Sql.update(transaction.connection(), "insert into done values (?)", name);
    }

    private static UUID id(DataSource database, String query) throws SQLException {
        return UUID.fromString(texts(database, query).getFirst());
    }

    private static List<String> texts(DataSource database, String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }
}
