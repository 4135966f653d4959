package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.local.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AliasedCloudEventsIT {

    @Event(value = "workshop.repair.v1", aliases = "org.example.repair")
    record Repair(String name) {}

    @Test
    void every_handler_gets_the_event_once_whether_or_not_its_queue_is_bound_too() throws Exception {
        try (var workshop = new Workshop();
                var broker = new BrokerSetup(workshop.vhost)) {
            var service =
                    workshop.service().on(Repair.class, (it, transaction) -> Workshop.store(transaction, "default"));
            for (String name : new String[] {"bound", "unbound"}) {
                service.handler(name, Repair.class, it -> it.transactional((event, tx) -> Workshop.store(tx, name)));
            }
            Warren warren = workshop.start(service);
            var channel = broker.channel();
            channel.queueBind("workshop.events", "amq.fanout", "");
            channel.queueBind("workshop.handler.bound.events", "amq.fanout", "");

            var properties = new BasicProperties.Builder().contentType("application/cloudevents+json");
            channel.basicPublish("amq.fanout", "", properties.build(), """
                    {"specversion":"1.0","id":"7","source":"/garage","type":"org.example.repair","data":{"name":"bike"}}
                    """.getBytes(UTF_8));

            await().until(workshop::done, it -> it.contains("default") && it.contains("bound"));
            warren.awaitIdle(Await.LIMIT);
            assertThat(workshop.done()).containsExactlyInAnyOrder("default", "bound", "unbound");
            workshop.awaitDeadLetters(0);
        }
    }
}
