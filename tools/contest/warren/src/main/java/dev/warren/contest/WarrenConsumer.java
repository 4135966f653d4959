package dev.warren.contest;

import dev.warren.Event;
import dev.warren.HandlerBuilder;
import dev.warren.Warren;
import java.time.Duration;
import java.util.UUID;

/** A Warren handler in a plain Java program. */
final class WarrenConsumer {

    record OrderPlaced(UUID order, String item) {}

    private WarrenConsumer() {}

    public static void main(String[] arguments) throws Exception {
        ConsumerTurns.run((turn, database) -> Warren.service("shipping")
                .database(database)
                .broker(turn.brokerUri)
                .event(OrderPlaced.class, Contestant.EVENT, event -> { if (turn.ordered) { event.ordered(); } })
                .handler(OrderPlaced.class, handler -> configure(handler, turn))
                .start());
    }

    private static void configure(HandlerBuilder<OrderPlaced> handler, Turn turn) {
        if (turn.concurrency > 1) {
            handler.concurrency(turn.concurrency);
        }
        if (turn.batchSize > 1) {
            handler.batch(turn.batchSize, Duration.ofMillis(100));
        }
        handler.transactional((event, transaction) -> {
            turn.simulateCall();
            if (turn.inserts()) {
                try (var insert = transaction.connection().prepareStatement(Turn.INSERT)) {
                    insert.setObject(1, event.order());
                    insert.executeUpdate();
                }
            }
            turn.handled();
        });
    }
}
