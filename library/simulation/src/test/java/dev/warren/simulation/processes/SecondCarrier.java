package dev.warren.simulation.processes;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;

/** A parcel goes by air if the rail carrier refuses it or does not answer. */
public final class SecondCarrier {

    public record Parcel(String id, String carrier) {}

    @Event("carrier.book.v1")
    public record Book(String parcel, String carrier) {}

    @Event("carrier.unbook.v1")
    public record Unbook(String parcel, String carrier) {}

    @Event("carrier.booked.v1")
    public record Booked(String parcel, String carrier) {}

    @Event("carrier.full.v1")
    public record Full(String parcel) {}

    @Event("carrier.shipped.v1")
    public record Shipped(String parcel, String carrier) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Parcel> SHIP = SagaDefinition.of("ship", Parcel.class, Parcel::id)
            .step("rail", s -> book(s, "rail"))
            .orElse("air", s -> book(s, "air"))
            .onSuccess(Shipped.class, p -> new Shipped(p.id(), p.carrier()));

    static void book(StepBuilder<Parcel> step, String carrier) {
        step.publish(Book.class, p -> new Book(p.id(), carrier))
                .completesOn(Booked.class, (p, booked) -> new Parcel(p.id(), booked.carrier()))
                .failsOn(Full.class).timeout(ofMinutes(20))
                .compensate(Unbook.class, p -> new Unbook(p.id(), carrier));
    }
    // manual:end
    // spotless:on

    private SecondCarrier() {}
}
