package dev.warren.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.Warren;
import dev.warren.simulation.Trips.Book;
import dev.warren.simulation.Trips.Input;
import dev.warren.simulation.Trips.Rooms;
import dev.warren.simulation.Trips.TimedOut;
import dev.warren.simulation.Trips.Trip;
import dev.warren.simulation.Trips.TripCancelled;
import dev.warren.simulation.Trips.TripRequested;
import dev.warren.simulation.Trips.TripSaga;
import java.time.Duration;
import java.util.HashSet;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SimulationTest {

    private static SimulatedService<UUID, Trip, Input, Void> trips(Simulation world, Duration patience) {
        return world.service(Trips.trips(), new TripSaga(patience))
                .deadlines(Trip::deadline, trip -> new TimedOut(trip.id()));
    }

    private static boolean book(Simulation world, Rooms hotel) {
        var trips = trips(world, Duration.ofSeconds(2));
        var rooms = world.service(Trips.rooms(), hotel);
        var trip = world.newId();
        trips.submit(new Book(trip));

        world.settle();

        assertThat(rooms.state(trip))
                .as("the room is taken")
                .isEqualTo(trips.state(trip).booked());
        return trips.state(trip).booked();
    }

    @Test
    void a_sound_saga_holds_in_every_world_whichever_way_it_ends() {
        var ends = new HashSet<Boolean>();

        Simulation.run(500, world -> ends.add(book(world, new Rooms(true))));

        assertThat(ends).containsOnly(true, false);
    }

    @Test
    void a_cancellation_that_overtakes_its_request_is_found_and_found_again_by_its_seed() {
        var failure = catchThrowable(() -> Simulation.run(500, world -> book(world, new Rooms(false))));

        assertThat(failure).hasMessageContainingAll("the room is taken", "-Dwarren.world=");
        long seed = Long.parseLong(failure.getMessage().replaceFirst("(?s).*=", ""));
        assertThatThrownBy(() -> Simulation.replay(seed, world -> book(world, new Rooms(false))))
                .hasMessage(failure.getMessage());
    }

    @Test
    void a_deadline_of_a_month_passes() {
        Simulation.run(20, world -> {
            var trips = trips(world, Duration.ofDays(30));
            var trip = world.newId();
            trips.submit(new Book(trip));
            world.settle();
            assertThat(trips.published()).containsExactly(new TripRequested(trip), new TripCancelled(trip));
        });
    }

    @Test
    void a_deadline_that_never_ends_a_dead_letter_and_a_defect_each_fail_the_world() {
        var saga = new TripSaga(Duration.ofSeconds(2));
        assertFails(
                "open deadlines 1",
                world -> world.service(Trips.trips(), saga).deadlines(Trip::deadline, trip -> new Book(trip.id())));
        assertFails(
                "trips threw an exception while processing a command",
                world -> world.service(Warren.service("trips"), saga));
        assertFails("produced dead letters", world -> {
            world.service(Warren.service("rooms").consumes(TripRequested.class), new Rooms(true));
            return world.service(Trips.trips(), saga);
        });
        assertThatThrownBy(() -> Simulation.run(1, world -> {})).hasMessageContaining("never called settle()");
    }

    private static void assertFails(String why, Function<Simulation, SimulatedService<UUID, Trip, Input, Void>> trips) {
        assertThatThrownBy(() -> Simulation.replay(1, world -> {
                    trips.apply(world).submit(new Book(world.newId()));
                    world.settle();
                }))
                .hasMessageContaining(why);
    }
}
