package dev.warren;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Continues a database dump of format 6, whose tables are in a separate schema. It holds a saga in a list, one in a
 * sleep, one in a loop whose request is a dead letter, and one that is parked after its pivot. The definitions below are
 * those of the program that stored it.
 */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedSagaProcessesIT {

    record Plan(String id, List<String> seats, int months, Instant starts) {}

    @Event("plan.reserve.v1")
    record Reserve(String plan, String seat) {}

    @Event("plan.release.v1")
    record Release(String plan, String seat) {}

    @Event("plan.reserved.v1")
    record Reserved(String plan) {}

    @Event("plan.bill.v1")
    record Bill(String plan, int month) {}

    @Event("plan.billed.v1")
    record Billed(String plan) {}

    @Event("plan.refused.v1")
    record Refused(String plan) {}

    @Event("plan.moved.v1")
    record Moved(String plan, Instant starts) {}

    @Event("plan.stopped.v1")
    record Stopped(String plan) {}

    @Event("plan.ended.v1")
    record Ended(String plan, String how) {}

    private static final SagaDefinition<Plan> PLAN = SagaDefinition.of("plan", Plan.class, Plan::id)
            .forEach(
                    "seat",
                    Plan::seats,
                    seat -> seat,
                    step -> step.publish(
                                    Reserve.class, it -> new Reserve(it.data().id(), it.item()))
                            .completesOn(Reserved.class)
                            .timeout(ofDays(3000))
                            .compensate(
                                    Release.class, it -> new Release(it.data().id(), it.item())))
            .sleepUntil("start", Plan::starts)
            .repeat(
                    "months",
                    plan -> plan.months() > 0,
                    month -> month.step(
                            "bill",
                            step -> step.publish(Bill.class, plan -> new Bill(plan.id(), plan.months()))
                                    .completesOn(
                                            Billed.class,
                                            (plan, billed) ->
                                                    new Plan(plan.id(), plan.seats(), plan.months() - 1, plan.starts()))
                                    .timeout(ofDays(3000))
                                    .noCompensation()))
            .updatesOn(Moved.class, (plan, moved) -> new Plan(plan.id(), plan.seats(), plan.months(), moved.starts()))
            .cancelsOn(Stopped.class)
            .onSuccess(Ended.class, plan -> new Ended(plan.id(), "completed"))
            .onFailure(Ended.class, (plan, reason) -> new Ended(plan.id(), "compensated"))
            .retention(ofDays(3000));

    private static final SagaDefinition<Plan> PIVOT = SagaDefinition.of("pivot", Plan.class, Plan::id)
            .step(
                    "pay",
                    step -> step.publish(Bill.class, plan -> new Bill(plan.id(), 1))
                            .completesOn(Billed.class)
                            .timeout(ofDays(3000))
                            .pivot())
            .step(
                    "seat",
                    step -> step.publish(Reserve.class, plan -> new Reserve(plan.id(), "last"))
                            .completesOn(Reserved.class)
                            .failsOn(Refused.class)
                            .timeout(ofDays(3000)))
            .onSuccess(Ended.class, plan -> new Ended(plan.id(), "completed"))
            .retention(ofDays(3000));

    @Test
    void a_list_a_sleep_a_loop_and_a_step_after_the_pivot_are_continued_once(TestDatabase tables, TestVhost vhost)
            throws Exception {
        ReleasedLibrary.FORMAT_6.restore("plans.sql", tables);
        DataSource database = tables.pool();
        try (var pool = (AutoCloseable) database;
                var warren = plans(database).broker(vhost.amqpUri().toString()).start()) {
            warren.awaitBroker(Await.LIMIT);

            warren.transact(transaction -> {
                warren.publish(transaction, new Stopped("in-list"));
                warren.publish(transaction, new Moved("asleep", Instant.parse("2020-01-01T00:00:00Z")));
                return true;
            });
            warren.deadLetters().redrive(Filter.PARKED, true, "operator");
            warren.sagas().retry("pivot", "past-pivot", "seat", "operator");

            await().untilAsserted(() -> assertThat(Sql.<String>select(
                            database,
                            "select name from done",
                            row -> row.columns().getString(1)))
                    .containsExactlyInAnyOrder(
                            "release in-list a",
                            "release in-list silent",
                            "compensated in-list",
                            "bill asleep 1",
                            "completed asleep",
                            "bill in-loop 3",
                            "bill in-loop 2",
                            "bill in-loop 1",
                            "completed in-loop",
                            "bill past-pivot 1",
                            "completed past-pivot"));
        }
    }

    private static WarrenBuilder plans(DataSource database) {
        return Warren.service("plans")
                .database(database)
                .set("messaging.schema", "plans")
                .publishes(Reserved.class, Billed.class, Refused.class, Moved.class, Stopped.class)
                .saga(PLAN)
                .saga(PIVOT)
                .on(Reserve.class, (seat, transaction) -> transaction.publish(new Reserved(seat.plan())))
                .on(Bill.class, (bill, transaction) -> {
                    done(transaction, "bill " + bill.plan() + " " + bill.month());
                    transaction.publish(new Billed(bill.plan()));
                })
                .on(
                        Release.class,
                        (seat, transaction) -> done(transaction, "release " + seat.plan() + " " + seat.seat()))
                .on(Ended.class, (plan, transaction) -> done(transaction, plan.how() + " " + plan.plan()));
    }

    private static void done(Warren.Transaction transaction, String name) throws SQLException {
        Sql.update(transaction.connection(), "insert into done values (?)", name);
    }
}
