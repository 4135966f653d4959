package dev.warren;

import static dev.warren.ReleasedPurchases.INVOICE;
import static dev.warren.ReleasedPurchases.PAYMENT;
import static dev.warren.ReleasedPurchases.PURCHASE;
import static dev.warren.ReleasedPurchases.SURCHARGE;
import static dev.warren.ReleasedPurchases.publish;
import static dev.warren.saga.ReplyMatching.BY_COMMAND;
import static dev.warren.saga.ReplyMatching.FINAL_EVENTS_BY_KEY;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.ReleasedPurchases.Approved;
import dev.warren.ReleasedPurchases.Bill;
import dev.warren.ReleasedPurchases.Collect;
import dev.warren.ReleasedPurchases.Collected;
import dev.warren.ReleasedPurchases.Rejected;
import dev.warren.ReleasedPurchases.SendInvoice;
import dev.warren.ReleasedPurchases.Wake;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which instance takes the answer of a saga or handler that several sagas use. */
@Tag("slow")
class ReplyMatchingIT {

    private static final String STATUSES = "select saga || ' ' || key || ' ' || status from warren_sagas";

    @AutoClose
    private static ReleaseJvm released;

    private final TestDatabase tables = TestDatabase.fresh();

    @AutoClose
    private final Workshop workshop = new Workshop((HikariDataSource) tables.pool());

    private final String broker = workshop.vhost.amqpUri().toString();

    ReplyMatchingIT() throws SQLException {}

    @BeforeAll
    static void launch() throws Exception {
        released = new ReleaseJvm();
    }

    private WarrenBuilder service(List<SagaDefinition<Bill>> sagas) {
        return ReleasedPurchases.service(workshop.database, broker, sagas);
    }

    private void leaveInFlight(ReleasedLibrary release, String... options) throws Exception {
        var arguments = new ArrayList<>(List.of(tables.jdbcUrl(), tables.owner(), tables.password(), broker));
        arguments.addAll(List.of(options));
        released.run(release, ReleasedPurchases.class, arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_10", "FORMAT_10_WITH_ADDITIONS", "FORMAT_11", "FORMAT_12", "FORMAT_13"})
    void the_option_applies_to_the_instances_that_a_release_has_left_in_flight(ReleasedLibrary release)
            throws Exception {
        leaveInFlight(release);

        Warren warren = workshop.start(service(List.of(
                PAYMENT,
                PURCHASE.matchReplies(BY_COMMAND),
                SURCHARGE.matchReplies(BY_COMMAND),
                INVOICE.matchReplies(FINAL_EVENTS_BY_KEY))));
        publish(warren, new Approved("unpaid express"), new Approved("paid goods"), new Wake("late"));
        publish(warren, new Rejected("unpaid goods"), new Rejected("paid express"), new Rejected("late goods"));

        assertThat(workshop.texts(STATUSES + " where saga <> 'payment' and status <> 'NOT_STARTED'"))
                .containsExactlyInAnyOrder(
                        "purchase paid COMPLETED",
                        "purchase unpaid COMPENSATED",
                        "purchase late COMPENSATED",
                        "surcharge paid express COMPENSATED",
                        "surcharge unpaid express COMPLETED",
                        "surcharge late express COMPLETED",
                        "invoice paid COMPLETED");
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @Test
    void instances_that_format_13_has_started_by_key_finish_by_key() throws Exception {
        leaveInFlight(ReleasedLibrary.FORMAT_13);
        Warren warren = workshop.start(service(List.of(PAYMENT, PURCHASE, SURCHARGE, INVOICE)));
        // The rule must survive a write of this release.
        warren.sagas().retry("invoice", "paid", "send", "operator");

        publish(warren, new Approved("unpaid express"), new Approved("paid goods"), new Wake("late"));
        assertThat(workshop.texts(STATUSES))
                .contains("purchase unpaid COMPLETED", "purchase late COMPLETED", "invoice paid RUNNING");

        Orders.start(warren, INVOICE, new Bill("new", ""));
        publish(warren, new Collected("paid", "unnamed"), new Collected("new", "unnamed"));
        assertThat(workshop.texts(STATUSES)).contains("invoice paid COMPLETED", "invoice new RUNNING");
    }

    @Test
    void instances_that_format_13_has_started_by_command_finish_so_without_the_option() throws Exception {
        leaveInFlight(ReleasedLibrary.FORMAT_13, "by command");
        // Once the saga changes, nothing shows that it had the option.
        var changed = PURCHASE.sleep("rest", ofDays(1));
        assertThatThrownBy(() -> workshop.start(service(List.of(PAYMENT, changed, SURCHARGE, INVOICE))))
                .hasMessageContainingAll("Saga purchase", "Add .matchReplies(ReplyMatching.BY_COMMAND)");
        Warren warren = workshop.start(service(List.of(PAYMENT, PURCHASE, SURCHARGE, INVOICE)));

        publish(warren, new Approved("unpaid express"));

        assertThat(workshop.texts(STATUSES)).contains("purchase unpaid RUNNING", "surcharge unpaid express COMPLETED");
    }

    @Test
    void the_answer_to_a_surcharge_does_not_decide_its_order() throws Exception {
        Warren warren = workshop.start(service(List.of(PAYMENT, PURCHASE, SURCHARGE, INVOICE)));
        ReleasedPurchases.begin(warren);

        publish(warren, new Approved("unpaid express"), new Wake("late"));
        publish(warren, new Rejected("unpaid goods"));

        assertThat(workshop.texts(STATUSES)).contains("purchase unpaid COMPENSATED", "purchase late RUNNING");
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @Test
    void a_reply_that_names_no_command_is_a_dead_letter_only_while_the_step_waits() throws Exception {
        Warren warren = workshop.start(service(List.of(INVOICE))
                .publishes(Collected.class)
                .on(
                        SendInvoice.class,
                        (it, transaction) -> Workshop.store(
                                transaction, transaction.message().id().toString())));
        publish(warren, new Collected("1", "early"));
        Orders.start(warren, INVOICE, new Bill("1", ""));
        publish(warren, new Collected("1", "unnamed"));
        assertThat(workshop.texts(STATUSES)).containsExactly("invoice 1 RUNNING");

        var command = UUID.fromString(workshop.done().getFirst());
        warren.transact(it -> {
            warren.reply(it, command, new Collected("1", "named"));
            return command;
        });
        Orders.awaitPosition(warren, "invoice", "1", "COMPLETED");
        publish(warren, new Collected("1", "late"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason())
                .contains("Step send of saga invoice", "reply(…)", "FINAL_EVENTS_BY_KEY");
        assertThat(workshop.texts("select id from dead_letters")).hasSize(1);
    }

    @Test
    void such_a_dead_letter_decides_its_step_once_the_saga_matches_by_key() throws Exception {
        try (Warren warren = workshop.start(service(List.of(INVOICE)).publishes(Collected.class))) {
            Orders.start(warren, INVOICE, new Bill("1", ""));
            publish(warren, new Collected("1", "unnamed"));
        }
        Warren warren = workshop.start(service(List.of(INVOICE.matchReplies(FINAL_EVENTS_BY_KEY))));

        warren.deadLetters().redrive(workshop.awaitDeadLetters(1).getFirst().id(), false, "operator");

        Orders.awaitPosition(warren, "invoice", "1", "COMPLETED");
    }

    /** The warehouse's handler answers the item, and the child saga {@code part} answers it with its final event. */
    @Test
    void replies_that_the_sagas_of_another_service_use_are_no_dead_letters() throws Exception {
        var order = SagaDefinition.of("order", Bill.class, Bill::order)
                .forEach(
                        "item",
                        it -> List.of("pen", "ink"),
                        it -> it,
                        s -> s.publish(
                                        Collect.class,
                                        it -> new Collect(it.data().order(), it.item()))
                                .completesOn(Collected.class)
                                .timeout(ofDays(1)));
        var item = SagaDefinition.of("item", Bill.class, Bill::payment)
                .startsOn(Collect.class, it -> new Bill(it.order(), it.payment()))
                .step(
                        "handler",
                        s -> s.publish(Approved.class, it -> new Approved(it.payment()))
                                .completesOn(Collected.class)
                                .timeout(ofDays(1)))
                .step(
                        "saga",
                        s -> s.publish(Rejected.class, it -> new Rejected(it.payment()))
                                .completesOn(Collected.class)
                                .timeout(ofDays(1))
                                .noCompensation())
                .correlate(Collected.class, Collected::payment)
                .onSuccess(Collected.class, it -> new Collected(it.order(), it.payment()));
        var part = SagaDefinition.of("part", Bill.class, Bill::payment)
                .startsOn(Rejected.class, it -> new Bill("1", it.payment()))
                .sleep("stored", ofMillis(1))
                .onSuccess(Collected.class, it -> new Collected(it.order(), it.payment()));
        workshop.start(Warren.service("warehouse")
                .database(workshop.database)
                .broker(broker)
                .set("messaging.schema", "warehouse")
                .saga(item)
                .saga(part)
                .on(Approved.class, (it, transaction) -> transaction.publish(new Collected("1", it.payment()))));
        Warren shop = workshop.start(service(List.of(order)));

        Orders.start(shop, order, new Bill("1", ""));

        Orders.awaitPosition(shop, "order", "1", "COMPLETED");
        shop.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
        assertThat(actions(shop, "order", "1"))
                .filteredOn(it -> it.startsWith("ignored"))
                .hasSize(4);
    }

    private static List<String> actions(Warren warren, String saga, String key) throws SQLException {
        return Orders.find(warren, saga, key).history().stream()
                .flatMap(it -> it.actions().stream())
                .toList();
    }
}
