package dev.warren.micronaut;

import static dev.warren.micronaut.Trips.TRIP;
import static io.micronaut.transaction.TransactionDefinition.Propagation.NOT_SUPPORTED;
import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.micronaut.Trips.*;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Property;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.transaction.TransactionDefinition;
import io.micronaut.transaction.TransactionOperations;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Each method runs in a transaction, as is the default of {@code @MicronautTest}. */
@Isolated
@MicronautTest
@Property(name = "warren.enabled", value = "false")
@Property(name = "trips", value = "true")
@Property(name = "datasources.default.url", value = "jdbc:h2:mem:trips")
class WarrenTesterTest {

    private static final Instant LATER = Instant.parse("2999-01-01T00:00:00Z");

    private final UUID id = UUID.randomUUID();

    @Inject
    WarrenTemplate template;

    @Inject
    WarrenTester warren;

    @Inject
    TransactionOperations<Connection> transactions;

    @BeforeEach
    void the_recording_is_cleared_before_each_method() {
        assertThat(warren.recorded()).isEmpty();
        commit(() -> template.publishAt(LATER, new Charged(id)));
    }

    @Test
    void events_are_recorded_with_their_headers_and_due_times() {
        template.publish(new FlightBooked(id), Map.of("tenant", "north"));
        var cancelled = template.publishAt(LATER, new FlightBooked(id));

        assertThat(template.cancel(cancelled)).isTrue();
        assertThat(template.cancel(cancelled)).isFalse();
        assertThat(warren.recorded())
                .containsExactly(
                        new RecordedEvent(new Charged(id), Map.of(), LATER),
                        new RecordedEvent(new FlightBooked(id), Map.of("tenant", "north"), null));
    }

    @Test
    void a_reply_names_its_command() {
        var command = UUID.randomUUID();

        template.reply(command, new FlightBooked(id));

        assertThat(warren.recorded())
                .contains(new RecordedEvent(new FlightBooked(id), Map.of("correlation_id", "" + command), null));
    }

    @Test
    void only_what_is_committed_or_in_the_callers_transaction_is_visible() {
        template.publish(new RoomReserved(id, "open"));
        commit(() -> template.publish(new RoomReserved(id, "committed")));
        assertThatThrownBy(() -> commit(() -> {
                    transactions.executeWrite(joined -> template.startSaga(TRIP, new Trip(id, 1, null)));
                    template.publish(new RoomReserved(id, "rolled back"));
                    throw new IllegalStateException("rolls back");
                }))
                .hasMessage("rolls back");

        assertThat(warren.started(TRIP)).isEmpty();
        assertThat(warren.published(RoomReserved.class)).map(RoomReserved::room).containsExactly("open", "committed");
        commit(() -> assertThat(warren.published()).containsExactly(new RoomReserved(id, "committed")));
    }

    @Test
    void starts_and_cancellations_are_recorded_once() {
        var trip = new Trip(id, 100, null);

        assertThat(template.startSaga(TRIP, trip)).isTrue();
        assertThat(template.startSaga(TRIP, trip)).isFalse();
        assertThat(template.cancelSaga(TRIP, id, "ill")).isTrue();
        assertThat(template.cancelSaga(TRIP, id, "again")).isFalse();
        assertThatThrownBy(() -> template.cancelSaga(TRIP, "unknown", "ill")).hasMessageContaining("no instance");
        assertThat(template.cancelOrPreventSaga(TRIP, "later", "early")).isTrue();

        assertThat(warren.started(TRIP)).containsExactly(trip);
        assertThat(warren.cancelled(TRIP)).isEqualTo(Map.of(id.toString(), "ill", "later", "early"));
    }

    @Test
    void an_event_is_delivered_to_its_listener() {
        warren.deliver(new ReserveRoom(id));

        assertThat(warren.published()).containsExactly(new RoomReserved(id, "7"));
        assertThatThrownBy(() -> warren.deliver(new RoomRefused(id))).hasMessageContaining("no @WarrenListener");
    }

    @Test
    void an_interceptor_wraps_the_listeners_transaction() {
        var settings = Map.<String, Object>of(
                "warren.enabled", false, "trips", true, "datasources.default.url", "jdbc:h2:mem:intercepted");
        try (var application = ApplicationContext.run(settings)) {
            application.registerSingleton(ConsumeInterceptor.class, (message, next) -> {
                next.proceed();
                throw new IllegalStateException("after the commit");
            });
            var tester = application.getBean(WarrenTester.class);

            var delivery = CompletableFuture.runAsync(() -> tester.deliver(new ReserveRoom(id)));

            assertThatThrownBy(delivery::join).hasRootCauseMessage("after the commit");
            assertThat(tester.published()).containsExactly(new RoomReserved(id, "7"));
        }
    }

    @Test
    void the_recording_refuses_what_the_outbox_would_refuse() {
        var other = SagaDefinition.of("other", Trip.class, Trip::id)
                .step("only", s -> s.publish(Charged.class, trip -> new Charged(trip.id())));

        assertThatThrownBy(() -> template.publish(new RoomRefused(id))).hasMessageContaining("RoomRefused");
        assertThatThrownBy(() -> template.publish(new Charged(id), Map.of("traceparent", "")))
                .hasMessageContaining("reserved");
        assertThatThrownBy(() -> template.startSaga(other, new Trip(id, 1, null)))
                .hasMessageContaining("as a bean");
        assertThatThrownBy(() -> transactions.execute(
                        TransactionDefinition.of(NOT_SUPPORTED), status -> template.cancelSaga(TRIP, id, "ill")))
                .hasMessageContaining("no active transaction");
        assertThatThrownBy(template::deadLetters).hasMessageContaining("warren.enabled is false");
    }

    @Test
    void an_application_without_a_database_needs_no_transaction_and_has_no_health_component() {
        try (var application = ApplicationContext.run(Map.of("warren.enabled", false, "trips", true))) {
            var tester = application.getBean(WarrenTester.class);

            tester.deliver(new BookFlight(id));

            assertThat(tester.published()).containsExactly(new FlightBooked(id));
            assertThat(application.containsBean(WarrenHealth.class)).isFalse();
        }
    }

    private void commit(Runnable work) {
        transactions.execute(TransactionDefinition.of(REQUIRES_NEW), status -> {
            work.run();
            return status;
        });
    }
}
