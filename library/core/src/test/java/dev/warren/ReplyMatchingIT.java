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
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which instance takes the answer of a saga or handler that several sagas use. */
@Tag("slow")
class ReplyMatchingIT {

    private static final String STATUSES = "select saga || ' ' || key || ' ' || status from warren_sagas";
    private static final String KEY_OF_EACH_WARNING =
            "select saga || ' ' || key from warren_sagas, regexp_matches(history, 'warning', 'g') order by 1";

    private final TestDatabase tables = TestDatabase.fresh();

    @AutoClose
    private final Workshop workshop = new Workshop((HikariDataSource) tables.pool());

    @AutoClose
    private final Warnings warnings = new Warnings();

    private final String broker = workshop.vhost.amqpUri().toString();

    ReplyMatchingIT() throws SQLException {}

    private WarrenBuilder service(List<SagaDefinition<Bill>> sagas) {
        return ReleasedPurchases.service(workshop.database, broker, sagas);
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_10", "FORMAT_10_WITH_ADDITIONS", "FORMAT_11", "FORMAT_12", "LATEST"})
    void the_option_applies_to_the_instances_that_a_release_has_left_in_flight(
            ReleasedLibrary release, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        int exitCode = release.program(
                        ReleasedPurchases.class, tables.jdbcUrl(), tables.owner(), tables.password(), broker)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertThat(exitCode).as(Files.readString(output)).isZero();
        // The release ran without the option, which leaves warnings from format 11 on.
        List<String> earlierWarnings = workshop.texts(KEY_OF_EACH_WARNING);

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
        assertThat(workshop.texts(KEY_OF_EACH_WARNING)).isEqualTo(earlierWarnings);
    }

    @Test
    void without_the_option_the_results_stay_and_each_surprise_is_reported() throws Exception {
        var service = service(List.of(PAYMENT, PURCHASE, SURCHARGE, INVOICE));
        Warren warren = workshop.start(service);
        assertThat(warnings.containing("the final event of saga payment"))
                .anyMatch(it -> it.startsWith("Saga purchase: step pay") && it.contains("matchReplies"))
                .anyMatch(it -> it.startsWith("Saga invoice: step send"));
        assertThat(service.checkSagas()).isEmpty();

        ReleasedPurchases.begin(warren);
        publish(warren, new Approved("unpaid express"), new Approved("paid goods"));

        assertThat(workshop.texts(STATUSES)).contains("purchase unpaid COMPLETED", "invoice paid RUNNING");
        assertThat(actions(warren, "purchase", "unpaid"))
                .anyMatch(it -> it.matches("warning: .*is decided by.*BY_COMMAND.*"));
        assertThat(actions(warren, "invoice", "paid"))
                .anyMatch(it -> it.matches("warning: .*ignores.*FINAL_EVENTS_BY_KEY.*"));
        assertThat(warnings.containing("Saga purchase: step pay is decided by Collected"))
                .hasSize(1);
        assertThat(warnings.containing("Saga invoice: step send ignores the final event Collected"))
                .hasSize(1);
    }

    @Test
    void by_command_a_reply_that_names_no_command_is_reported_and_a_later_reply_decides() throws Exception {
        var saga = SagaDefinition.of("strict", Bill.class, Bill::order)
                .matchReplies(BY_COMMAND)
                .step(
                        "send",
                        s -> s.publish(SendInvoice.class, it -> new SendInvoice(it.order()))
                                .completesOn(Collected.class, (it, reply) -> new Bill(it.order(), reply.payment()))
                                .timeout(ofDays(1)));
        Warren warren = workshop.start(service(List.of(saga))
                .publishes(Collected.class)
                .on(
                        SendInvoice.class,
                        (it, transaction) -> Workshop.store(
                                transaction, transaction.message().id().toString())));
        publish(warren, new Collected("1", "early"));
        Orders.start(warren, saga, new Bill("1", ""));
        publish(warren, new Collected("1", "unnamed"));

        var command = UUID.fromString(workshop.done().getFirst());
        warren.transact(it -> {
            warren.reply(it, command, new Collected("1", "named"));
            return command;
        });

        assertThat(Orders.awaitPosition(warren, "strict", "1", "COMPLETED").data())
                .contains("\"named\"");
        assertThat(warnings.containing("Saga strict: step send ignores Collected"))
                .hasSize(1);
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
                                .timeout(ofDays(1)))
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
