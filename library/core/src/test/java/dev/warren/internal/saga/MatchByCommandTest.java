package dev.warren.internal.saga;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.saga.Effect;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.Trips;
import dev.warren.saga.Trips.BookFlight;
import dev.warren.saga.Trips.CancelFlight;
import dev.warren.saga.Trips.FlightBooked;
import dev.warren.saga.Trips.FlightRefused;
import dev.warren.saga.Trips.ReleaseRoom;
import dev.warren.saga.Trips.ReserveRoom;
import dev.warren.saga.Trips.RoomRefused;
import dev.warren.saga.Trips.RoomReserved;
import dev.warren.saga.Trips.TripBooked;
import dev.warren.saga.Trips.TripCancelled;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MatchByCommandTest {

    // spotless:off
    // manual:begin
    public record Trip(UUID id, long cents, String room) {}

    public static final Effect<Trip> CHARGE = Effect.named("charge");
    public static final Effect<Trip> REFUND = Effect.named("refund");

    public static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step("room", s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                    .completesOn(RoomReserved.class, (t, reserved) -> new Trip(t.id(), t.cents(), reserved.room()))
                    .failsOn(RoomRefused.class).timeout(ofMinutes(5))
                    .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())))
            .step("flight", s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                    .completesOn(FlightBooked.class).failsOn(FlightRefused.class).timeout(ofMinutes(5))
                    .compensate(CancelFlight.class, t -> new CancelFlight(t.id())))
            .step("pay", s -> s.call(CHARGE, t -> t).timeout(ofMinutes(1)).compensate(REFUND, t -> t))
            .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room()))
            .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(t.id(), reason));
    // manual:end
    // spotless:on

    private static final UUID ID = new UUID(0, 1);

    @Test
    void a_reply_before_its_command_is_ignored() {
        var run = new SagaRun<>(TRIP);
        run.start(new Trip(ID, 100, null));

        assertThat(run.receive(new FlightRefused(ID))).isEqualTo("ignored");
        assertThat(run.receive(new FlightBooked(ID))).isEqualTo("ignored");
        assertThat(run.receive(new RoomReserved(ID, "12"))).isEqualTo("BookFlight");
        assertThat(run.receive(new FlightBooked(ID))).isEqualTo("charge");
    }

    @Test
    void a_refusal_that_was_kept_by_key_does_not_replace_the_command() {
        var run = new SagaRun<>(Trips.TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY));
        run.start(new Trips.Trip(ID, 100, null));
        run.receive(new FlightRefused(ID));

        run.release(Trips.TRIP.matchReplies(ReplyMatching.BY_COMMAND));

        assertThat(run.receive(new RoomReserved(ID, "12"))).isEqualTo("BookFlight");
    }
}
