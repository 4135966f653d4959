package dev.warren.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.simulation.Trips.Book;
import dev.warren.simulation.Trips.Input;
import dev.warren.simulation.Trips.RoomReserved;
import dev.warren.simulation.Trips.TimedOut;
import dev.warren.simulation.Trips.Trip;
import dev.warren.simulation.Trips.TripCancelled;
import dev.warren.simulation.Trips.TripSaga;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StoryTest {

    private final UUID trip = new UUID(0, 1);
    private final Story<Trip, Input, Void> nothing = Story.of(new TripSaga(Duration.ofSeconds(2)));
    private final Story<Trip, Input, Void> requested = nothing.given(new Book(trip));

    @Test
    void one_beginning_has_many_ends() {
        requested
                .whenConsumed(new RoomReserved(trip), 1)
                .expectState(new Trip(trip, true, null))
                .expectEvents()
                .expectEffects();
        requested
                .when(new TimedOut(trip))
                .expectEvents(new TripCancelled(trip))
                .when(new RoomReserved(trip))
                .expectIgnored();
        nothing.after(Duration.ofSeconds(1))
                .when(new Book(trip))
                .expectState(new Trip(trip, false, Story.BEGINNING.plusSeconds(3)));
        nothing.givenState(new Trip(trip, true, null)).when(new Book(trip)).expectIgnored();
    }

    @Test
    void what_is_otherwise_fails_with_what_it_was() {
        var cancelled = requested.when(new TimedOut(trip));

        assertThatThrownBy(cancelled::expectEvents)
                .hasMessageStartingWith("expected the events [] but was [TripCancelled");
        assertThatThrownBy(() -> cancelled.expectEffects("a call")).hasMessageEndingWith("but was []");
        assertThatThrownBy(() -> cancelled.expectState(new Trip(trip, true, null)))
                .hasMessageContaining("booked=false");
        assertThatThrownBy(cancelled::expectIgnored).hasMessageContaining("but was Decided");
        assertThatThrownBy(() -> cancelled.expectContradiction("no")).hasMessageContaining("but was Decided");
        assertThatThrownBy(requested::expectEvents).hasMessageContaining("call when(…)");
    }
}
