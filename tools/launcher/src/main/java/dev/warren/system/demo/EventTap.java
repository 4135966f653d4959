package dev.warren.system.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.support.Participant;
import dev.warren.system.replay.AnswerEnvelope;
import dev.warren.system.replay.StoredMessage;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Receives every event through a temporary queue, which is deleted with the connection. */
public final class EventTap implements AutoCloseable {

    /** A received event. */
    public record ObservedEvent(String type, String order, Instant at, JsonNode data) {}

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Connection connection;

    public EventTap(ConnectionFactory factory, Consumer<ObservedEvent> listener) throws IOException, TimeoutException {
        connection = factory.newConnection("event tap");
        Channel channel = connection.createChannel();
        String queue = channel.queueDeclare().getQueue();
        for (Participant participant : SystemTopology.PARTICIPANTS) {
            channel.queueBind(queue, participant.exchange(), "#");
        }
        // The definitions of earlier releases lack this exchange.
        if (DeclareResult.ofExchange(connection, ApprovalAnswers.EXCHANGE).outcome() == DeclareResult.Outcome.THERE) {
            channel.queueBind(queue, ApprovalAnswers.EXCHANGE, "#");
        }
        channel.basicConsume(queue, true, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, BasicProperties properties, byte[] body)
                    throws IOException {
                var sent = new StoredMessage(properties, body);
                Optional<StoredMessage> event = envelope.getExchange().equals(ApprovalAnswers.EXCHANGE)
                        ? AnswerEnvelope.complete(sent, Instant.now())
                        : Optional.of(sent);
                if (event.isPresent()) {
                    listener.accept(observer(event.get()));
                }
            }
        });
    }

    private static ObservedEvent observer(StoredMessage event) throws IOException {
        return new ObservedEvent(
                event.type(),
                event.properties().getCorrelationId(),
                event.at().orElseThrow(),
                JSON.readTree(event.inJson().body()));
    }

    @Override
    public void close() {
        connection.abort();
    }
}
