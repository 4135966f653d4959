package dev.warren.simulation;

import static dev.warren.messaging.Decision.become;
import static dev.warren.messaging.Decision.ignore;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import java.time.Duration;
import java.time.Instant;

/** A hand-written decider that rents a locker through an effect, with one bug or none. */
public record Lockers(Bug bug) implements Decider<Long, Lockers.Rental, Lockers.Input, Lockers.Lock> {

    public enum Bug {
        NONE,
        IGNORES_LATE_SUCCESS,
        NO_DEADLINE,
        KEEPS_DEADLINE,
        REJECTS_DUPLICATE,
        RETRIES_FOREVER,
        GOES_IN_CIRCLES
    }

    public enum Status {
        WAITING,
        RENTED,
        GIVEN_UP
    }

    public enum Input {
        RENT,
        LOCKED,
        EXPIRED,
        GIVE_UP
    }

    public record Rental(Status status, Instant deadline) {}

    public record Lock() {}

    public record Unlock() {}

    @Override
    public Long key(Input input) {
        return 7L;
    }

    @Override
    public Input toInput(Object event, long sequence) {
        return Input.valueOf((String) event);
    }

    @Override
    public Decision<Rental, Lock> decide(Rental rental, Input input, Instant now) {
        if (rental == null) {
            return input == Input.RENT ? lock(now) : Decision.reject("no such rental");
        }
        return switch (input) {
            case RENT -> ignore();
            case GIVE_UP -> giveUp(now);
            case EXPIRED -> expire(rental, now);
            case LOCKED ->
                switch (rental.status()) {
                    case WAITING -> become(new Rental(Status.RENTED, null));
                    case RENTED -> bug == Bug.REJECTS_DUPLICATE ? Decision.reject("already rented") : ignore();
                    case GIVEN_UP -> bug == Bug.IGNORES_LATE_SUCCESS ? ignore() : giveUp(now);
                };
        };
    }

    private Decision<Rental, Lock> expire(Rental rental, Instant now) {
        return switch (bug) {
            case KEEPS_DEADLINE -> ignore();
            case RETRIES_FOREVER -> lock(now);
            case GOES_IN_CIRCLES ->
                become(new Rental(Status.WAITING, rental.deadline().equals(now) ? Instant.EPOCH : now));
            case NONE, IGNORES_LATE_SUCCESS, NO_DEADLINE, REJECTS_DUPLICATE -> giveUp(now);
        };
    }

    private Decision<Rental, Lock> lock(Instant now) {
        Instant deadline = bug == Bug.NO_DEADLINE ? null : now.plus(Duration.ofMinutes(1));
        return Decision.<Rental, Lock>become(new Rental(Status.WAITING, deadline))
                .perform(new Lock());
    }

    private static Decision<Rental, Lock> giveUp(Instant now) {
        return Decision.<Rental, Lock>become(new Rental(Status.GIVEN_UP, null)).publish(new Unlock(), 1, now);
    }
}
