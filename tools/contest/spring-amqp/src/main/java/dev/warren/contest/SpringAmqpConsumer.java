package dev.warren.contest;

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
                        "spring.rabbitmq.listener.simple.concurrency", turn.concurrency))
                .initializers(context -> {
                    context.getBeanFactory().registerSingleton("dataSource", database);
                    context.getBeanFactory().registerSingleton("turn", turn);
                })
                .run());
    }

    @RabbitListener(queues = QUEUE)
    @Transactional
    public void on(OrderPlaced event, @Header(AmqpHeaders.MESSAGE_ID) String messageId) {
        String claim = "insert into inbox (message_id) values (?) on conflict do nothing";
        if (database.update(claim, UUID.fromString(messageId)) == 1) {
            turn.simulateCall();
            if (turn.inserts()) {
                database.update(Turn.INSERT, event.order());
            }
            turn.handled();
        }
    }

    @SpringBootApplication
    static class Application {

        @Bean
        MessageConverter json() {
            return new JacksonJsonMessageConverter();
        }

        @Bean
        Declarables topology() {
            var exchange = new TopicExchange(Contestant.EXCHANGE);
            var queue = QueueBuilder.durable(QUEUE).quorum().build();
            return new Declarables(
                    exchange, queue, BindingBuilder.bind(queue).to(exchange).with(Contestant.EVENT));
        }
    }
}
