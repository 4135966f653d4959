package dev.warren.contest;

import dev.warren.Event;
import dev.warren.spring.WarrenListener;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Warren's Spring Boot starter. The options of a listener are constants, so a profile selects one for each turn. */
@SpringBootApplication(proxyBeanMethods = false)
class WarrenStarterConsumer {

    @Event(Contestant.EVENT)
    record OrderPlaced(UUID order, String item) {}

    @Event(value = Contestant.EVENT, ordered = true)
    record OrderedEvent(UUID order, String item) {}

    private final JdbcTemplate database;
    private final Turn turn;

    WarrenStarterConsumer(JdbcTemplate database, Turn turn) {
        this.database = database;
        this.turn = turn;
    }

    public static void main(String[] arguments) throws Exception {
        ConsumerTurns.run((turn, database) -> new SpringApplicationBuilder(WarrenStarterConsumer.class)
                .profiles("%s-%s-batch-%s".formatted(turn.ordered ? "ordered" : "concurrency", turn.concurrency, turn.batchSize))
                .properties(Map.of("spring.rabbitmq.addresses", turn.brokerUri))
                .initializers(context -> {
                    context.getBeanFactory().registerSingleton("dataSource", database);
                    context.getBeanFactory().registerSingleton("turn", turn);
                })
                .run());
    }

    private void handle(OrderPlaced event) {
        turn.simulateCall();
        if (turn.inserts()) {
            database.update(Turn.INSERT, event.order());
        }
        turn.handled();
    }

    @Component
    @Profile("concurrency-1-batch-1")
    record DefaultListener(WarrenStarterConsumer consumer) {
        @WarrenListener
        void on(OrderPlaced event) {
            consumer.handle(event);
        }
    }

    @Component
    @Profile("concurrency-4-batch-1")
    record ConcurrentListener(WarrenStarterConsumer consumer) {
        @WarrenListener(concurrency = 4)
        void on(OrderPlaced event) {
            consumer.handle(event);
        }
    }

    @Component
    @Profile("concurrency-4-batch-100")
    record BatchingListener(WarrenStarterConsumer consumer) {
        @WarrenListener(concurrency = 4, batchSize = 100)
        void on(OrderPlaced event) {
            consumer.handle(event);
        }
    }

    @Component
    @Profile("concurrency-32-batch-1")
    record SlowListener(WarrenStarterConsumer consumer) {
        @WarrenListener(concurrency = 32)
        void on(OrderPlaced event) {
            consumer.handle(event);
        }
    }

    @Component
    @Profile("ordered-4-batch-1")
    record OrderedListener(WarrenStarterConsumer consumer) {
        @WarrenListener(concurrency = 4)
        void on(OrderedEvent event) {
            consumer.handle(new OrderPlaced(event.order(), event.item()));
        }
    }

    @Component
    @Profile("ordered-4-batch-100")
    record OrderedBatchingListener(WarrenStarterConsumer consumer) {
        @WarrenListener(concurrency = 4, batchSize = 100)
        void on(OrderedEvent event) {
            consumer.handle(new OrderPlaced(event.order(), event.item()));
        }
    }
}
