package dev.warren.spring.trips;

import static dev.warren.spring.trips.Trips.TRIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.spring.DisabledApplication;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.WarrenTester;
import dev.warren.spring.trips.TripEvents.RoomReserved;
import dev.warren.spring.trips.Trips.Trip;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.support.TransactionTemplate;

@Isolated
class TripsTest {

    private final Trip trip = new Trip(UUID.randomUUID(), 100, null);

    static ApplicationContextRunner withoutSagas() {
        return DisabledApplication.onH2();
    }

    static ApplicationContextRunner withSagas() {
        return withoutSagas().withUserConfiguration(Trips.class, Payments.class);
    }

    @Test
    void committed_starts_and_cancellations_are_recorded_once() {
        withSagas().run(context -> {
            var template = context.getBean(WarrenTemplate.class);
            var warren = context.getBean(WarrenTester.class);
            var transactions = context.getBean(TransactionTemplate.class);

            transactions.executeWithoutResult(status -> {
                template.startSaga(TRIP, new Trip(trip.id(), 1, "rolled back"));
                template.cancelSaga(TRIP, trip.id(), "rolled back");
                status.setRollbackOnly();
            });
            context.getBean(Trips.class).book(trip);
            transactions.executeWithoutResult(status -> {
                assertThat(template.startSaga(TRIP, trip)).isFalse();
                assertThatThrownBy(() -> template.startSaga(TRIP, new Trip(trip.id(), 1, "another")))
                        .hasMessageContaining("other data");
                assertThat(template.cancelSaga(TRIP, trip.id(), "ill")).isTrue();
                assertThat(template.cancelSaga(TRIP, trip.id(), "again")).isFalse();
                assertThatThrownBy(() -> template.cancelSaga(TRIP, trip.id(), " "))
                        .hasMessageContaining("The reason must be");
                assertThatThrownBy(() -> template.cancelSaga(TRIP, "unknown", "ill"))
                        .hasMessageContaining("no instance");
                assertThat(template.cancelOrPreventSaga(TRIP, "later", "early")).isTrue();
            });

            assertThat(warren.started(TRIP)).containsExactly(trip);
            assertThat(warren.cancelled(TRIP)).isEqualTo(Map.of(trip.id().toString(), "ill", "later", "early"));
            assertThat(warren.published()).isEmpty();
            assertThatThrownBy(() -> template.startSaga(TRIP, trip)).hasMessageContaining("@Transactional");
            warren.clear();
            assertThat(warren.started(TRIP)).isEmpty();
            assertThat(warren.cancelled(TRIP)).isEmpty();
        });
    }

    @Test
    void a_saga_is_refused_unless_it_is_a_bean_or_a_customizer_adds_it() {
        DisabledApplication.withoutDatabase().run(context -> {
            var template = context.getBean(WarrenTemplate.class);

            assertThatThrownBy(() -> template.startSaga(TRIP, trip)).hasMessageContaining("as a bean");
            assertThatThrownBy(() -> template.cancelSaga(TRIP, trip.id(), "ill"))
                    .hasMessageContaining("as a bean");
        });
        DisabledApplication.withoutDatabase()
                .withBean(WarrenCustomizer.class, () -> service -> service.saga(TRIP))
                .run(context -> assertThat(context.getBean(WarrenTemplate.class).startSaga(TRIP, trip))
                        .isTrue());
    }

    @Test
    void the_replies_of_a_saga_are_not_taken_for_the_applications_own_events() {
        DisabledApplication.withoutEvents()
                .withPropertyValues("warren.event-packages=" + Trips.class.getPackageName())
                .withUserConfiguration(Trips.class, Payments.class)
                .run(context -> {
                    var template = context.getBean(WarrenTemplate.class);

                    template.publish(new Payments.Charged(trip.id()));
                    assertThatThrownBy(() -> template.publish(new RoomReserved(trip.id(), "7")))
                            .hasMessageContaining("is not among the events");
                });
    }
}
