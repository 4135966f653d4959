package com.example.loyalty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.warren.Warren;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.fixtures.Flow;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.ApplicationContext;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

/** Runs on a real broker and database, which the test kit finds or starts. */
@WithBrokerAndDatabase
class PointsTest {

    // manual:begin
    @Test
    void it_publishes_the_recorded_events(TestDatabase database, TestVhost broker) throws Exception {
        try (var application = start(database, broker)) {
            Warren warren = application.getBean(WarrenTemplate.class).warren();

            Flow.read(Path.of("src/test/resources/order.jsonl"))
                    .replay("loyalty", broker, warren::awaitIdle)
                    .assertPublishedAsRecorded();
        }
    }

    @Test
    void an_order_of_64_40_euros_earns_64_points(TestDatabase database, TestVhost broker) throws Exception {
        try (var application = start(database, broker)) {
            Warren warren = application.getBean(WarrenTemplate.class).warren();

            Flow.named("confirmed").replay("loyalty", broker, warren::awaitIdle);

            assertEquals(64, application.getBean(Points.class).balances().getFirst().points());
        }
    }

    private static ApplicationContext start(TestDatabase database, TestVhost broker) {
        var settings = new HashMap<String, Object>(database.settings());
        settings.put("rabbitmq.uri", broker.amqpUri().toString());
        return ApplicationContext.run(settings);
    }
    // manual:end
}
