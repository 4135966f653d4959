package dev.warren.internal.saga;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.util.List;
import java.util.function.Function;

/** The data, events and steps of sagas in which the data changes. */
final class Rentals {

    record Rental(String id, int days, String ticket, List<String> extras) {

        Rental lasting(int next) {
            return new Rental(id, next, ticket, extras);
        }

        Rental with(String next) {
            return new Rental(id, days, next, extras);
        }
    }

    record Hold(String rental, Object what) {}

    record Free(String rental, Object what) {}

    record Held(String rental, String ticket) {}

    record Refused(String rental) {}

    record Freed(String rental) {}

    record Quoted(String rental, int days) {}

    record Extended(String rental, int days) {}

    record ExtrasChosen(String rental, List<String> extras) {}

    record Finished(String rental, int days) {}

    static final Rental RENTAL = new Rental("R", 3, null, List.of("seat", "map"));
    static final Held HELD = new Held("R", "T-1");
    static final Retries AGAIN = Retries.times(2, ofSeconds(1));

    private Rentals() {}

    static SagaDefinition<Rental> rental() {
        return SagaDefinition.of("rental", Rental.class, Rental::id);
    }

    static SagaDefinition<Rental> extensible() {
        return rental().updatesOn(Extended.class, Rentals::extend);
    }

    static Rental extend(Rental rental, Extended event) {
        return rental.lasting(event.days());
    }

    static <T> StepBuilder<T> ask(StepBuilder<T> step, Function<T, Object> what) {
        return step.publish(Hold.class, it -> new Hold("R", what.apply(it)))
                .failsOn(Refused.class)
                .timeout(ofMinutes(1));
    }

    /** Requests the days, keeps the ticket of the reply, and has no compensation. */
    static StepBuilder<Rental> ask(StepBuilder<Rental> step) {
        return ask(step, Rental::days).completesOn(Held.class, (it, held) -> it.with(held.ticket()));
    }

    static StepBuilder<Rental> hold(StepBuilder<Rental> step) {
        return ask(step).compensate(Free.class, it -> new Free("R", it.days() + " " + it.ticket()));
    }

    /** Waits for an event that replaces the days. */
    static StepBuilder<Rental> quote(StepBuilder<Rental> step) {
        return step.completesOn(Quoted.class, (it, quote) -> it.lasting(quote.days()))
                .noTimeout();
    }

    static SagaRun<Rental> started(SagaDefinition<Rental> saga) {
        var run = new SagaRun<>(saga);
        run.start(RENTAL);
        return run;
    }
}
