package dev.warren.spring.trips;

import static dev.warren.spring.trips.Trips.TRIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Sagas;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.DeciderDefinition;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.WarrenTester;
import dev.warren.spring.trips.Payments.Charged;
import dev.warren.spring.trips.TripEvents.*;
import dev.warren.spring.trips.Trips.Trip;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionOperations;

/** The application is also its own hotel and airline. It has settings that only Spring Boot's starter would apply. */
@Tag("slow")
class TripsIT {

    private static final long NO_ANSWER = 0;
    private static final List<Object> EVENTS = new CopyOnWriteArrayList<>();
    private static final List<UUID> UNANSWERED = new CopyOnWriteArrayList<>();

    private static TestVhost vhost;
    private static ConfigurableApplicationContext application;
    private static WarrenTemplate warren;
    private static TransactionOperations transactions;

    @SpringBootApplication
    @Import({Trips.class, Payments.class, Partners.class})
    static class Agency {

        final Sagas sagas;

        Agency(Sagas sagas) {
            this.sagas = sagas;
        }

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        DeciderDefinition<String, String, Void> idle() {
            return DeciderDefinition.of("idle", String.class, new Idle());
        }
    }

    static class Idle implements Decider<String, String, String, Void> {
        @Override
        public String toInput(Object event, long sequence) {
            return event.toString();
        }

        @Override
        public String key(String input) {
            return input;
        }

        @Override
        public Decision<String, Void> decide(String state, String input, Instant now) {
            return Decision.reject("it takes no input");
        }
    }

    record Partners(WarrenTemplate warren) {

        @WarrenListener
        void on(ReserveRoom request) {
            warren.publish(new RoomReserved(request.trip(), "7"));
        }

        @WarrenListener
        void on(BookFlight request) {
            if (!UNANSWERED.contains(request.trip())) {
                warren.publish(new FlightBooked(request.trip()));
            }
        }

        @WarrenListener
        void on(ReleaseRoom event) {
            EVENTS.add(event);
        }

        @WarrenListener
        void on(CancelFlight event) {
            EVENTS.add(event);
        }

        @WarrenListener
        void on(Charged event) {
            EVENTS.add(event);
        }

        @WarrenListener
        void on(TripBooked event) {
            EVENTS.add(event);
        }

        @WarrenListener
        void on(TripCancelled event) {
            EVENTS.add(event);
        }
    }

    @BeforeAll
    static void start() throws InterruptedException {
        var database = TestDatabase.fresh();
        vhost = TestBroker.freshVhost();
        application = new SpringApplicationBuilder(Agency.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=trips",
                        "warren.publishes=trip,room,flight",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri(),
                        "spring.rabbitmq.listener.simple.prefetch=3",
                        "management.endpoint.health.group.broker.include=rabbit")
                .run();
        warren = application.getBean(WarrenTemplate.class);
        transactions = application.getBean(TransactionOperations.class);
        warren.warren().awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stop() {
        try {
            application.close();
        } finally {
            vhost.close();
        }
    }

    private static Sagas sagas() {
        return application.getBean(Agency.class).sagas;
    }

    private static UUID book(long cents) {
        var trip = new Trip(UUID.randomUUID(), cents, null);
        if (cents == NO_ANSWER) {
            UNANSWERED.add(trip.id());
        }
        application.getBean(Trips.class).book(trip);
        return trip.id();
    }

    private static void awaitEvents(Object... events) {
        await().untilAsserted(() -> assertThat(EVENTS).contains(events));
    }

    @Test
    void a_committed_saga_completes_and_its_effect_can_publish() {
        UUID trip = book(100);

        awaitEvents(new Charged(trip), new TripBooked(trip, "7"));
        assertThat(sagas().names()).containsExactly("idle", "trip");
    }

    @Test
    void a_saga_starts_only_if_a_transaction_commits() throws SQLException {
        var trip = new Trip(UUID.randomUUID(), 100, null);

        assertThatThrownBy(() -> warren.startSaga(TRIP, trip)).hasMessageContaining("@Transactional");
        transactions.executeWithoutResult(status -> {
            assertThat(warren.startSaga(TRIP, trip)).isTrue();
            assertThat(warren.startSaga(TRIP, trip)).isFalse();
            status.setRollbackOnly();
        });

        assertThat(sagas().find("trip", trip.id())).isEmpty();
    }

    @Test
    void a_declined_payment_compensates_the_earlier_steps() {
        UUID trip = book(Payments.LIMIT + 1);

        awaitEvents(new CancelFlight(trip), new ReleaseRoom(trip), new TripCancelled(trip, "pay failed: declined"));
    }

    @Test
    void a_cancellation_takes_effect_only_if_its_transaction_commits() {
        UUID trip = book(NO_ANSWER);

        transactions.executeWithoutResult(status -> {
            warren.cancelSaga(TRIP, trip, "by mistake");
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> warren.cancelSaga(TRIP, trip, "ill"));

        awaitEvents(new ReleaseRoom(trip), new TripCancelled(trip, "ill"));
    }

    @Test
    void a_release_is_checked_against_a_database_that_it_does_not_run_on() throws SQLException {
        book(NO_ANSWER);
        var database = application.getBean(DataSource.class);

        TripsTest.withoutSagas()
                .run(next -> assertThat(next.getBean(WarrenTester.class).checkSagas(database))
                        .singleElement()
                        .asString()
                        .contains("Saga trip has", "no longer has this saga"));
        TripsTest.withSagas()
                .run(next -> assertThat(next.getBean(WarrenTester.class).checkSagas(database))
                        .isEmpty());
    }

    @Test
    void the_rabbit_health_indicator_and_metrics_work_without_spring_boots_starter() {
        var health = application
                .getBean("rabbitHealthContributor", HealthIndicator.class)
                .health();
        book(100);

        assertThat(health.getStatus()).isEqualTo(Status.UP);
        assertThat(health.getDetails().get("version")).asString().matches("\\d+\\..*");
        var consumed = application
                .getBean(MeterRegistry.class)
                .get("rabbitmq.consumed")
                .tag("name", "rabbit");
        await().until(() -> consumed.counter().count() > 0);
    }
}
