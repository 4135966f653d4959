package com.example.stacks;

import com.example.stacks.Messages.Booked;
import com.example.stacks.Messages.Priced;
import com.example.stacks.Messages.Task;
import com.rabbitmq.client.Channel;
import dev.warren.WarrenBuilder;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import io.micronaut.context.annotation.Requires;
import io.micronaut.rabbitmq.annotation.Binding;
import io.micronaut.rabbitmq.annotation.Queue;
import io.micronaut.rabbitmq.annotation.RabbitClient;
import io.micronaut.rabbitmq.annotation.RabbitListener;
import io.micronaut.rabbitmq.connect.ChannelInitializer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The same listeners and publisher before and after the steps of the migration page. Both sides get every message. */
final class BeforeAndAfter {
    static final String ENVIRONMENT = "differential";
    private static final String EXCHANGE = "amq.direct";

    private BeforeAndAfter() {}

    @Singleton
    @Requires(env = ENVIRONMENT)
    static class Topology extends ChannelInitializer implements WarrenCustomizer {
        @Override
        public void initialize(Channel channel, String name) throws IOException {
            var keys = Map.of("booked", "booked", "priced", "priced", "plain", "task", "transactional", "task");
            for (String side : List.of("before.", "after.")) {
                for (var queue : keys.entrySet()) {
                    channel.queueDeclare(side + queue.getKey(), true, false, false, null);
                    channel.queueBind(side + queue.getKey(), EXCHANGE, queue.getValue());
                }
            }
        }

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Booked.class, to -> to.exchange(EXCHANGE).routingKey("booked"))
                    .publishes(Priced.class, to -> to.exchange(EXCHANGE).routingKey("priced"))
                    .publishes(Task.class, to -> to.exchange(EXCHANGE).routingKey("task"));
        }
    }

    @RabbitClient(EXCHANGE)
    @Requires(env = ENVIRONMENT)
    interface Client {
        @Binding("booked")
        void send(Booked booked);

        @Binding("priced")
        void send(Priced priced);

        @Binding("task")
        void send(Task task);
    }

    @RabbitListener
    @Requires(env = ENVIRONMENT)
    static class Before {
        @Inject
        Services services;

        @Inject
        Notes notes;

        @Queue("before.booked")
        @Transactional
        void booked(Booked booked) {
            notes.add("before " + booked);
        }

        @Queue("before.priced")
        @Transactional
        void priced(Priced priced) {
            notes.add("before " + priced);
        }

        @Queue("before.plain")
        void plain(Task task) {
            task.rule().apply(services, notes, "before plain");
        }

        @Queue("before.transactional")
        @Transactional
        void transactional(Task task) {
            task.rule().apply(services, notes, "before transactional");
        }
    }

    @Singleton
    @Requires(env = ENVIRONMENT)
    static class After {
        @Inject
        Services services;

        @Inject
        Notes notes;

        @WarrenListener(queues = "after.booked", retries = 0)
        @Transactional
        void booked(Booked booked) {
            notes.add("after " + booked);
        }

        @WarrenListener(queues = "after.priced", retries = 0)
        @Transactional
        void priced(Priced priced) {
            notes.add("after " + priced);
        }

        @WarrenListener(queues = "after.plain", retries = 0, transactional = false)
        void plain(Task task) {
            task.rule().apply(services, notes, "after plain");
        }

        @WarrenListener(queues = "after.transactional", retries = 0)
        @Transactional
        void transactional(Task task) {
            task.rule().apply(services, notes, "after transactional");
        }
    }
}
