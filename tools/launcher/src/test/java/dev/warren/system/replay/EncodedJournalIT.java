package dev.warren.system.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.edge.beans.ShopContract;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserId;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.PublishedEvent;
import dev.warren.system.demo.EventTap;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.topology.SystemTopology;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("broker-version")
class EncodedJournalIT {

    private static final Duration AT_MOST = Duration.ofMinutes(1);

    @Test
    void events_of_every_encoding_are_watched_and_recorded_as_json_and_replayed_as_they_came() throws Exception {
        var order = new OrderId(Generators.timeBasedEpochGenerator().generate());
        var event = new OrderEvent.OrderConfirmed(order, new UserId(order.value()), Money.parse("EUR 1.00"));
        var orders = new Participant("order-service", "order", Set.of());
        var watched = new CopyOnWriteArrayList<JsonNode>();
        try (var world = new TestInfrastructure(vhost ->
                Definitions.of(vhost, SystemTopology.PARTICIPANTS, Set.copyOf(ShopEvents.names()), Set.of()))) {
            var broker = new ConnectionFactory();
            broker.setUri(world.vhost().amqpUri());
            try (var tap = new EventTap(broker, it -> watched.add(it.data()))) {
                int sequence = 0;
                for (String encoding : List.of("json", "cbor", "protobuf")) {
                    var message = new EventMessages<>(orders, ShopContract.IMPERSONAL, encoding)
                            .write(
                                    new PublishedEvent(event, ++sequence, Instant.now()),
                                    null,
                                    SpanContext.getInvalid());
                    world.publish(message.exchange(), message.properties(), message.body());
                }
                assertThat(Await.until(AT_MOST, () -> watched.size() == 3)).isTrue();
            }

            assertThat(Set.copyOf(watched)).hasSize(1);
            assertThat(Recording.of(order.value(), broker, AT_MOST))
                    .hasSize(3)
                    .allMatch(it -> it.data().equals(watched.getFirst()));
            var replayed = new ArrayList<String>();
            new JournalSource(broker, Instant.EPOCH, AT_MOST)
                    .each(it -> replayed.add(it.properties().getContentType()));
            assertThat(replayed).containsExactly("application/json", "application/cbor", "application/protobuf");
        }
    }
}
