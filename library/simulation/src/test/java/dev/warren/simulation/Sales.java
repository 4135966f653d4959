package dev.warren.simulation;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The parts of sagas in which updates, loops and pivots meet other constructs. */
final class Sales {

    record Sale(String id, String buyer, long cents, int count, List<String> items) {

        Sale bid(Bid bid) {
            return bid.amount() > cents ? new Sale(id, bid.bidder(), bid.amount(), count, items) : this;
        }

        Sale costing(long price) {
            return new Sale(id, buyer, price, count, items);
        }

        Sale counting(int more) {
            return new Sale(id, buyer, cents, count + more, items);
        }

        /** Keeps only the last items. */
        Sale adding(String item, int most) {
            var all = Stream.concat(items.stream(), Stream.of(item)).toList();
            return new Sale(
                    id, buyer, cents, count, List.copyOf(all.subList(Math.max(0, all.size() - most), all.size())));
        }
    }

    record Payment(String sale, String buyer, long cents) {}

    @Event("sale.bid.v1")
    record Bid(String sale, String bidder, long amount) {}

    record Repriced(String sale, long cents) {}

    record Added(String sale, String item) {}

    record Signed(String sale) {}

    record Withdrawn(String sale) {}

    record Deliver(String sale, String buyer) {}

    record Delivered(String sale) {}

    @Event("sale.closed.v1")
    record Closed(String sale, String buyer, long cents) {}

    static final Sale SALE = new Sale("s1", "ann", 100, 0, List.of("pen"));
    static final Effect.WithResult<Object, String> CHARGE = Effect.returning("charge", String.class);
    static final Effect<Object> REFUND = Effect.named("refund");

    /** The first bid opens it, and bids count only while it is open. */
    static final SagaDefinition<Sale> AUCTION = sale().startsOn(
                    Bid.class, it -> new Sale(it.sale(), "", 0, 0, List.of()))
            .sleep("bidding", ofDays(7))
            .step("charge", Sales::charge)
            .updatesOn(Bid.class, Sale::bid, "bidding")
            .onSuccess(Closed.class, it -> new Closed(it.id(), it.buyer(), it.cents()));

    private Sales() {}

    static SagaDefinition<Sale> sale() {
        return SagaDefinition.of("sale", Sale.class, Sale::id);
    }

    static Payment payment(Sale sale) {
        return new Payment(sale.id(), sale.buyer(), sale.cents());
    }

    static StepBuilder<Sale> call(StepBuilder<Sale> step, UnaryOperator<Sale> done) {
        return step.call(CHARGE, Sales::payment, (sale, receipt) -> done.apply(sale))
                .timeout(ofMinutes(1));
    }

    static StepBuilder<Sale> charge(StepBuilder<Sale> step) {
        return call(step, it -> it).compensate(REFUND, Sales::payment);
    }

    static StepBuilder<Sale> deliver(StepBuilder<Sale> step) {
        return step.publish(Deliver.class, it -> new Deliver(it.id(), it.buyer()))
                .completesOn(Delivered.class)
                .timeout(ofDays(1))
                .noCompensation();
    }
}
