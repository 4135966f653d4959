package dev.warren.contest;

import java.util.HashSet;
import java.util.List;

import org.springframework.messaging.Message;
import org.springframework.stereotype.Component;
import org.springframework.context.annotation.Profile;
import java.util.Map;
import java.util.UUID;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A Spring AMQP listener with a hand-written inbox table. The container acknowledges a message after its commit. */
@Service
class SpringAmqpConsumer {

    private static final String QUEUE = "shipping";

    record OrderPlaced(UUID order, String item) {}

    private final JdbcTemplate database;
    private final Turn turn;

    SpringAmqpConsumer(JdbcTemplate database, Turn turn) {
        this.database = database;
        this.turn = turn;
    }

    public static void main(String[] arguments) throws Exception {
        ConsumerTurns.run((turn, database) -> new SpringApplicationBuilder(Application.class)
                .properties(Map.of(
                        "spring.rabbitmq.addresses", turn.brokerUri,
                        "spring.rabbitmq.listener.simple.concurrency", turn.ordered ? 1 : turn.concurrency,
 "spring.rabbitmq.listener.simple.consumer-batch-enabled", batches(turn),
 "spring.rabbitmq.listener.simple.batch-size", batches(turn) ? turn.batchSize : 1))
 .profiles(batches(turn) ? "batches" : "single")
                .initializers(context -> {
                    context.getBeanFactory().registerSingleton("dataSource", database);
                    context.getBeanFactory().registerSingleton("turn", turn);
                })
                .run());
    }

    private static boolean batches(Turn turn) {
        return turn.batchSize > 1 && !turn.ordered;
    }

    void handle(OrderPlaced event) {
        turn.simulateCall();
        if (turn.inserts()) {
            database.update(Turn.INSERT, event.order());
        }
        turn.handled();
    }

    @Component
    @Profile("single")
    static class Single {

        private final SpringAmqpConsumer consumer;

        Single(SpringAmqpConsumer consumer) {
            this.consumer = consumer;
        }

        @RabbitListener(queues = QUEUE)
        @Transactional
        public void on(OrderPlaced event, @Header(AmqpHeaders.MESSAGE_ID) String messageId) {
            String claim = "insert into inbox (message_id) values (?) on conflict do nothing";
            if (consumer.database.update(claim, UUID.fromString(messageId)) == 1) {
                consumer.handle(event);
            }
        }
    }

    /** Claims a batch with one statement, and then runs the same handler for each message. */
    @Component
    @Profile("batches")
    static class Batches {

        private final SpringAmqpConsumer consumer;

        Batches(SpringAmqpConsumer consumer) {
            this.consumer = consumer;
        }

        @RabbitListener(queues = QUEUE)
        @Transactional
        public void on(List<Message<OrderPlaced>> batch) {
            String claim = "insert into inbox (message_id) select unnest(?::uuid[]) on conflict do nothing returning message_id::text";
            String[] ids = batch.stream().map(it -> it.getHeaders().get(AmqpHeaders.MESSAGE_ID, String.class)).toArray(String[]::new);
            var claimed = new HashSet<>(consumer.database.queryForList(claim, String.class, (Object) ids));
            for (int i = 0; i < ids.length; i++) {
                if (claimed.remove(ids[i])) {
                    consumer.handle(batch.get(i).getPayload());
                }
            }
        }
    }

    @SpringBootApplication
    static class Application {

        @Bean
        MessageConverter json() {
            return new JacksonJsonMessageConverter();
        }

        @Bean
        Declarables topology(Turn turn) {
            var exchange = new TopicExchange(Contestant.EXCHANGE);
            var quorum = QueueBuilder.durable(QUEUE).quorum();
 var queue = (turn.ordered ? quorum.singleActiveConsumer() : quorum).build();
            return new Declarables(
                    exchange, queue, BindingBuilder.bind(queue).to(exchange).with(Contestant.EVENT));
        }
    }
}
