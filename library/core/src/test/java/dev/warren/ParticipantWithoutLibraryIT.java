package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain AMQP client answers a saga's command with the properties and headers that the manual lists. */
@Tag("slow")
class ParticipantWithoutLibraryIT {

    record Trip(String id, String room) {}

    @Event("workshop.reserve.v1")
    record Reserve(String trip) {}

    @Event("room.reserved.v1")
    record Reserved(String trip, String room) {}

    private static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step(
                    "room",
                    s -> s.publish(Reserve.class, it -> new Reserve(it.id()))
                            .completesOn(Reserved.class, (it, reply) -> new Trip(it.id(), reply.room()))
                            .timeout(Duration.ofDays(1))
                            .noCompensation());

    @AutoClose
    private final Workshop workshop = new Workshop();

    ParticipantWithoutLibraryIT() throws SQLException {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void its_reply_completes_the_step(boolean usesCorrelationId) throws Exception {
        Warren warren = workshop.start(workshop.service().saga(TRIP));
        var broker = new ConnectionFactory();
        broker.setUri(workshop.vhost.amqpUri());
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            String commands = channel.queueDeclare().getQueue();
            channel.queueBind(commands, "workshop.events", "workshop.reserve.v1");

            Orders.start(warren, TRIP, new Trip("a", ""));
            var command = await().until(() -> channel.basicGet(commands, true), Objects::nonNull);
            channel.basicPublish(
                    "room.events",
                    "room.reserved.v1",
                    replyTo(command.getProps(), usesCorrelationId),
                    "{\"trip\":\"a\",\"room\":\"12\"}".getBytes(UTF_8));

            assertThat(Orders.awaitPosition(warren, "trip", "a", "COMPLETED").data())
                    .contains("\"12\"");
        }
    }

    private static BasicProperties replyTo(BasicProperties command, boolean usesCorrelationId) {
        var reply =
                new BasicProperties.Builder().contentType("application/json").deliveryMode(2);
        var headers = new HashMap<String, Object>();
        headers.put("cloudEvents:specversion", "1.0");
        headers.put("cloudEvents:sequence", "1");
        headers.put("cloudEvents:id", UUID.randomUUID().toString());
        headers.put("cloudEvents:source", "/rooms");
        headers.put("cloudEvents:type", "room.reserved.v1");
        headers.put("warren-cause-key", command.getHeaders().get("warren-saga-key"));
        headers.put("warren-cause-replies", command.getHeaders().get("warren-saga-replies"));
        if (usesCorrelationId) {
            reply.correlationId(command.getMessageId());
        } else {
            headers.put("cloudEvents:causationid", command.getMessageId());
        }
        return reply.headers(headers).build();
    }
}
