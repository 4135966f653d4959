package dev.warren.simulation;

import static dev.warren.simulation.processes.Approval.APPROVAL;
import static dev.warren.simulation.processes.BuyersRemorse.REMORSE;
import static dev.warren.simulation.processes.CreateOrder.CREATE_ORDER;
import static dev.warren.simulation.processes.Reservation.RESERVE;
import static dev.warren.simulation.processes.SecondCarrier.SHIP;
import static dev.warren.simulation.processes.ShippingPolicy.POLICY;
import static dev.warren.simulation.processes.Subscription.BILLING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.processes.Approval.Approved;
import dev.warren.simulation.processes.Approval.AskDirector;
import dev.warren.simulation.processes.Approval.AskManager;
import dev.warren.simulation.processes.Approval.Expense;
import dev.warren.simulation.processes.Approval.RemindManager;
import dev.warren.simulation.processes.Approval.Settled;
import dev.warren.simulation.processes.BuyersRemorse;
import dev.warren.simulation.processes.CreateOrder;
import dev.warren.simulation.processes.CreateOrder.ApproveOrder;
import dev.warren.simulation.processes.CreateOrder.AuthorizeCard;
import dev.warren.simulation.processes.CreateOrder.CancelTicket;
import dev.warren.simulation.processes.CreateOrder.ConfirmTicket;
import dev.warren.simulation.processes.CreateOrder.CreateTicket;
import dev.warren.simulation.processes.CreateOrder.Failure;
import dev.warren.simulation.processes.CreateOrder.RejectOrder;
import dev.warren.simulation.processes.CreateOrder.Success;
import dev.warren.simulation.processes.CreateOrder.VerifyConsumer;
import dev.warren.simulation.processes.Reservation;
import dev.warren.simulation.processes.Reservation.Line;
import dev.warren.simulation.processes.Reservation.Release;
import dev.warren.simulation.processes.Reservation.Reserve;
import dev.warren.simulation.processes.Reservation.Reserved;
import dev.warren.simulation.processes.Reservation.SoldOut;
import dev.warren.simulation.processes.SecondCarrier.Book;
import dev.warren.simulation.processes.SecondCarrier.Booked;
import dev.warren.simulation.processes.SecondCarrier.Parcel;
import dev.warren.simulation.processes.SecondCarrier.Shipped;
import dev.warren.simulation.processes.SecondCarrier.Unbook;
import dev.warren.simulation.processes.ShippingPolicy.OrderBilled;
import dev.warren.simulation.processes.ShippingPolicy.OrderPlaced;
import dev.warren.simulation.processes.ShippingPolicy.ShipOrder;
import dev.warren.simulation.processes.Subscription;
import dev.warren.simulation.processes.Subscription.Farewell;
import dev.warren.simulation.processes.Subscription.Plan;
import dev.warren.simulation.processes.Subscription.PriceChanged;
import dev.warren.simulation.processes.Subscription.Unsubscribed;
import dev.warren.simulation.processes.Subscription.Welcome;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seven processes on a real broker and database. The service is also their participant. */
@Tag("slow")
class ProcessesIT {

    /** The update keeps a service from taking the age of the template for an outage. */
    private static final DatabaseTemplate MIGRATED =
            new DatabaseTemplate(ProcessesIT::migrate, "update publishing set last_at = now()");

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    @AutoClose
    private final HikariDataSource database = (HikariDataSource) MIGRATED.copy().pool();

    private final List<Object> seen = new CopyOnWriteArrayList<>();
    private Warren warren;
    private SagaDefinition<?> saga;

    @AfterEach
    void stop() throws InterruptedException {
        warren.close();
    }

    private static void migrate(TestDatabase template) throws SQLException {
        try (var pool = (HikariDataSource) template.pool()) {
            new Migrations(pool, new MigrationsConfiguration(null, null, false, false, false, null)).run();
        }
    }

    private WarrenBuilder service(SagaDefinition<?> definition) {
        saga = definition;
        return Warren.service("processes")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .saga(definition);
    }

    /** Notes each event of these classes, and publishes the reply unless that is null. */
    private WarrenBuilder answering(WarrenBuilder service, Function<Object, Object> reply, Class<?>... events) {
        for (Class<?> event : events) {
            service.on(event, (it, transaction) -> {
                seen.add(it);
                Object answer = reply.apply(it);
                if (answer != null) {
                    transaction.publish(answer);
                }
            });
        }
        return service;
    }

    private void run(WarrenBuilder service) throws InterruptedException {
        warren = service.start();
        warren.awaitBroker(Await.LIMIT);
    }

    private <T> void start(SagaDefinition<T> definition, T data) throws SQLException {
        warren.transact(it -> warren.startSaga(it, definition, data));
    }

    private void publish(Object event) throws SQLException {
        warren.transact(it -> {
            warren.publish(it, event);
            return event;
        });
    }

    private SagaInstance awaitPosition(String key, String position) {
        return await().until(
                        () -> warren.sagas().find(saga.name(), key),
                        found -> found.map(it -> it.status() + (it.step() == null ? "" : " " + it.step()))
                                .equals(Optional.of(position)))
                .orElseThrow();
    }

    private void awaitSeen(Object... events) {
        await().untilAsserted(() -> assertThat(seen).containsExactlyInAnyOrder(events));
    }

    /** Lets the first timer of a step or reminder expire now, instead of in minutes or days. */
    private void expire(String step) throws SQLException {
        String progress = Sql.select(database, "select progress::text from warren_sagas", row -> row.text("progress"))
                .getFirst();
        int start = progress.indexOf("\"due\":", progress.indexOf('"' + step + "\":{"));
        String expired =
                progress.substring(0, start) + progress.substring(start).replaceFirst("\\d+", "1");
        Sql.transact(
                database,
                it -> Sql.update(it, "update warren_sagas set deadline = 'epoch', progress = ?::json", expired));
    }

    @Test
    void after_the_pivot_a_timeout_is_retried_and_a_refusal_parks_the_order_until_an_operator_acts() throws Exception {
        var kitchenIsClosed = new AtomicBoolean(true);
        var service = service(CREATE_ORDER).publishes(Success.class, Failure.class);
        answering(
                service,
                it -> new Success("7"),
                VerifyConsumer.class,
                CreateTicket.class,
                CancelTicket.class,
                RejectOrder.class);
        answering(service, it -> kitchenIsClosed.get() ? new Failure("7") : new Success("7"), ConfirmTicket.class);
        answering(service, it -> new Failure("7"), ApproveOrder.class);
        run(service.handler(
                "cards",
                AuthorizeCard.class,
                it -> it.transactional((card, transaction) -> {
                    seen.add(card);
                    transaction.publish(new Success("7"));
                })));
        warren.pause("cards");
        start(CREATE_ORDER, new CreateOrder.Order("7", 100));
        assertThat(awaitPosition("7", "RUNNING card").forecast().endings()).containsOnlyKeys(SagaStatus.RUNNING);
        expire("card");
        await().until(() ->
                awaitPosition("7", "RUNNING card").steps().get("card").attempts() == 2);
        assertThatThrownBy(() -> warren.sagas().cancel(saga.name(), "7", "too slow", "operator"))
                .hasMessageContaining("no effect");
        warren.resume("cards");

        assertThat(awaitPosition("7", "PARKED confirm").steps().get("confirm").problem())
                .isEqualTo("confirm failed: Failure");
        kitchenIsClosed.set(false);
        warren.sagas().retry(saga.name(), "7", "confirm", "operator");
        awaitPosition("7", "PARKED approve");
        warren.sagas().skip(saga.name(), "7", "approve", "approved by hand", "operator");

        awaitPosition("7", "COMPLETED");
        awaitSeen(
                new VerifyConsumer("7"),
                new CreateTicket("7"),
                new AuthorizeCard("7", 100),
                new ConfirmTicket("7"),
                new ConfirmTicket("7"),
                new ApproveOrder("7"));
    }

    @Test
    void a_refused_pivot_compensates_and_a_shared_reply_without_a_cause_becomes_a_dead_letter() throws Exception {
        run(answering(
                service(CREATE_ORDER).publishes(Success.class, Failure.class),
                it -> it instanceof AuthorizeCard ? new Failure("7") : new Success("7"),
                VerifyConsumer.class,
                CreateTicket.class,
                AuthorizeCard.class,
                CancelTicket.class,
                RejectOrder.class));
        start(CREATE_ORDER, new CreateOrder.Order("7", 100));

        awaitSeen(
                new VerifyConsumer("7"),
                new CreateTicket("7"),
                new AuthorizeCard("7", 100),
                new CancelTicket("7"),
                new RejectOrder("7"));
        publish(new Success("7"));
        await().untilAsserted(() -> assertThat(
                        Sql.select(database, "select reason from dead_letters", row -> row.text("reason")))
                .singleElement()
                .asString()
                .contains("cannot tell which step a Success answers"));
        assertThat(awaitPosition("7", "COMPENSATED").steps().get("ticket").round())
                .isOne();
    }

    @Test
    void an_order_is_placed_after_its_grace_period_unless_it_is_withdrawn() throws Exception {
        run(answering(
                service(REMORSE).publishes(BuyersRemorse.PlaceOrder.class, BuyersRemorse.CancelOrder.class),
                it -> null,
                BuyersRemorse.OrderPlaced.class));
        publish(new BuyersRemorse.PlaceOrder("7", ofMillis(100)));
        publish(new BuyersRemorse.PlaceOrder("8", ofDays(1)));
        assertThat(awaitPosition("8", "RUNNING grace").forecast().endings()).containsOnlyKeys(SagaStatus.COMPLETED);
        publish(new BuyersRemorse.CancelOrder("8"));

        awaitPosition("8", "COMPENSATED");
        awaitSeen(new BuyersRemorse.OrderPlaced("7"));
    }

    @Test
    void an_order_is_shipped_whichever_event_comes_first() throws Exception {
        run(answering(service(POLICY).publishes(OrderPlaced.class, OrderBilled.class), it -> null, ShipOrder.class));
        publish(new OrderPlaced("7"));
        publish(new OrderBilled("8"));
        assertThat(awaitPosition("7", "RUNNING billed").deadline()).isNull();
        awaitPosition("8", "RUNNING placed");
        publish(new OrderBilled("7"));
        publish(new OrderPlaced("8"));

        awaitSeen(new ShipOrder("7"), new ShipOrder("8"));
    }

    @Test
    void the_late_booking_of_the_first_carrier_is_compensated_after_the_parcel_has_gone_by_air() throws Exception {
        var isDown = new AtomicBoolean(true);
        var service = service(SHIP)
                .publishes(Booked.class)
                .retries(Book.class, Retries.NONE)
                .on(Book.class, (it, transaction) -> {
                    if (it.carrier().equals("rail") && isDown.get()) {
                        throw new IllegalStateException("the carrier is down");
                    }
                    transaction.publish(new Booked("7", it.carrier()));
                });
        run(answering(service, it -> null, Unbook.class, Shipped.class));
        start(SHIP, new Parcel("7", null));
        expire("rail");
        awaitSeen(new Unbook("7", "rail"), new Shipped("7", "air"));

        isDown.set(false);
        await().until(() ->
                warren.deadLetters().redrive(Filter.PARKED, false, "operator").matching() == 1);

        awaitSeen(new Unbook("7", "rail"), new Shipped("7", "air"), new Unbook("7", "rail"));
        assertThat(awaitPosition("7", "COMPLETED").data()).contains("air");
    }

    @Test
    void only_the_lines_that_may_be_reserved_are_released_and_a_list_above_the_limit_is_refused() throws Exception {
        var service = service(RESERVE).publishes(Reserved.class, SoldOut.class).on(Reserve.class, (it, transaction) -> {
            if (!it.sku().equals("a+b/1")) {
                transaction.publish(it.sku().equals("199") ? new SoldOut("7", "") : new Reserved("7", ""));
            }
        });
        run(answering(service, it -> null, Release.class));
        var lines = Stream.concat(Stream.of("a+b/1"), IntStream.range(1, 201).mapToObj(Integer::toString))
                .map(it -> new Line(it, 1))
                .toList();

        assertThatThrownBy(() -> start(RESERVE, new Reservation.Order("7", lines)))
                .hasMessageContaining("201 items, but the limit is 200");
        start(RESERVE, new Reservation.Order("7", lines.subList(0, 200)));

        awaitPosition("7", "COMPENSATED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(Set.copyOf(seen))
                .hasSize(199)
                .contains(new Release("7", "a+b/1"))
                .doesNotContain(new Release("7", "199"));
    }

    @Test
    void a_manager_is_reminded_the_director_is_asked_and_the_expense_continues_without_an_answer() throws Exception {
        run(answering(
                service(APPROVAL).publishes(Approved.class),
                it -> null,
                AskManager.class,
                RemindManager.class,
                AskDirector.class,
                Settled.class));
        start(APPROVAL, new Expense("7", false));
        assertThat(awaitPosition("7", "RUNNING manager").forecast().actions())
                .containsOnlyKeys("publish RemindManager", "publish AskDirector", "publish Settled");

        var expected = new ArrayList<Object>(List.of(new AskManager("7")));
        for (var timer : List.of(
                Map.entry("manager/1", new RemindManager("7")),
                Map.entry("manager/2", new AskDirector("7")),
                Map.entry("manager", new Settled("7", false)))) {
            expire(timer.getKey());
            expected.add(timer.getValue());
            awaitSeen(expected.toArray());
        }
        publish(new Approved("7"));
        warren.awaitIdle(Await.LIMIT);
        assertThat(awaitPosition("7", "COMPLETED").data()).contains("false");
    }

    @Test
    void each_period_is_charged_once_at_the_current_price_and_the_stored_state_does_not_grow() throws Exception {
        var keys = new CopyOnWriteArrayList<String>();
        var sizes = new CopyOnWriteArrayList<Long>();
        run(answering(service(BILLING).publishes(PriceChanged.class, Unsubscribed.class), it -> null, Farewell.class)
                .on(Welcome.class, (it, transaction) -> {})
                .effect(Subscription.CHARGE.handledBy((plan, key) -> {
                    keys.add(plan.cents() + " " + key);
                    sizes.addAll(Sql.select(
                            database, "select length(progress::text) from warren_sagas", row -> row.number("length")));
                    return "receipt";
                })));
        publish(new PriceChanged("7", 500));
        awaitPosition("7", "NOT_STARTED");
        start(BILLING, new Plan("7", 900, 12, Instant.EPOCH, ofMillis(1)));

        awaitSeen(new Farewell("7", "over"));
        assertThat(keys).hasSize(12).doesNotHaveDuplicates().allMatch(it -> it.startsWith("500 "));
        assertThat(Collections.max(sizes) - Collections.min(sizes))
                .as("the digits of the iteration")
                .isLessThan(5);
    }

    @Test
    void the_release_check_follows_a_renamed_step_into_a_loop_and_refuses_one_that_has_left_it() throws Exception {
        Function<String, SagaDefinition<Plan>> sleeping =
                name -> SagaDefinition.of("billing", Plan.class, Plan::customer)
                        .repeat("periods", it -> true, body -> body.sleep(name, ofDays(30)));
        run(service(sleeping.apply("month")));
        start(sleeping.apply("month"), new Plan("7", 900, 12, Instant.EPOCH, ofDays(1)));
        warren.close();

        var moved = SagaDefinition.of("billing", Plan.class, Plan::customer)
                .sleep("month", ofDays(30))
                .removedStep("periods");
        assertThat(service(moved).checkSagas())
                .singleElement()
                .asString()
                .contains("month, which has moved into or out of a list or loop");
        run(service(sleeping.apply("period").renamedStep("month", "period")));
        expire("month[1]");

        await().untilAsserted(() ->
                assertThat(awaitPosition("7", "RUNNING period").steps()).containsKey("period[2]"));
    }
}
