package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warehouse.Moved;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OrderedCatchUpIT {

    @Test
    void past_and_new_events_keep_their_order_and_wait_only_for_what_the_journal_has() throws Exception {
        try (var warehouse = new Warehouse()) {
            warehouse.publish(new Moved("oak", 1));
            warehouse.moveToNewBroker();
            warehouse.publish(new Moved("oak", 2), new Moved("oak", 3));
            var gate = new CountDownLatch(1);
            var service = warehouse
                    .service()
                    .catchesUp()
                    .on(Moved.class, (it, transaction) -> {
                        Workshop.pass(gate);
                        Workshop.store(transaction, "stock " + it.shelf());
                    })
                    .handler(
                            "map",
                            Moved.class,
                            handler -> handler.retries(Retries.times(1, Duration.ofSeconds(1)))
                                    .transactional((it, transaction) -> {
                                        if (it.shelf() == 2
                                                && transaction.message().attempt() == 1) {
                                            throw new IllegalStateException("the first attempt fails");
                                        }
                                        Workshop.store(transaction, "map " + it.shelf());
                                    }));

            // The gate keeps the catch-up from ending, which the start must not wait for.
            warehouse.add(service.start());
            warehouse.publish(new Moved("oak", 4));
            gate.countDown();

            warehouse.awaitDone(6);
            assertThat(warehouse.done())
                    .filteredOn(it -> it.startsWith("map"))
                    .containsExactly("map 2", "map 3", "map 4");
            assertThat(warehouse.done())
                    .filteredOn(it -> it.startsWith("stock"))
                    .containsExactly("stock 2", "stock 3", "stock 4");
        }
    }
}
