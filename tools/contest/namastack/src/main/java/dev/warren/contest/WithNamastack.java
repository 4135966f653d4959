package dev.warren.contest;

import io.namastack.outbox.Outbox;
import io.namastack.outbox.annotation.OutboxHandler;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Namastack Outbox with its JDBC starter. The settings and their reasons are in {@code application.properties}. */
@Service
class WithNamastack implements Contestant {

    public record OrderPlaced(UUID order, String item) {}

    private final JdbcTemplate database;
    private final Outbox outbox;
    private final ConfigurableApplicationContext application;

    WithNamastack(JdbcTemplate database, Outbox outbox, ConfigurableApplicationContext application) {
        this.database = database;
        this.outbox = outbox;
        this.application = application;
    }

    public static void main(String[] arguments) throws Exception {
        Contestant.run(
                (database, broker) -> SpringApplication.run(Application.class).getBean(Contestant.class));
    }

    @Override
    @Transactional
    public void place(UUID order, String item) {
        database.update("insert into orders (id) values (?)", order);
        outbox.schedule(new OrderPlaced(order, item), order.toString());
    }

    @Override
    public void close() {
        application.close();
    }

    /** The RabbitMQ module of this release does not wait for confirms. This waits as its later releases do. */
    @Component
    public static class ConfirmedPublisher {

        private final RabbitTemplate broker;

        ConfirmedPublisher(RabbitTemplate broker) {
            this.broker = broker;
        }

        @OutboxHandler
        public void publish(OrderPlaced event) throws ExecutionException, InterruptedException, TimeoutException {
            var published = new CorrelationData();
            broker.convertAndSend(EXCHANGE, EVENT, event, published);
            // The broker also confirms a message that it returns.
            if (!published.getFuture().get(10, TimeUnit.SECONDS).ack() || published.getReturned() != null) {
                throw new IllegalStateException("The broker rejected or returned the event for order " + event.order());
            }
        }
    }

    @SpringBootApplication
    static class Application {

        @Bean
        MessageConverter json() {
            return new JacksonJsonMessageConverter();
        }
    }
}
