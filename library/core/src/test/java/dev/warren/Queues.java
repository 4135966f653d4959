package dev.warren;

import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Looks at a workshop's queues, and rearranges their messages. */
final class Queues implements AutoCloseable {

    final Channel channel;

    private final Connection connection;

    Queues(Workshop workshop) throws IOException, TimeoutException {
        var vhost = workshop.vhost;
        connection = vhost.admin()
                .connections(vhost.host(), vhost.port(), vhost.name())
                .newConnection();
        channel = connection.createChannel();
    }

    static String ofSaga(String saga) {
        return "workshop.handler.saga." + saga + ".events";
    }

    void awaitConsumers(String queue, int count) {
        await().until(() -> channel.consumerCount(queue) == count);
    }

    void awaitReady(String queue, int count) {
        await().until(() -> channel.messageCount(queue) == count);
    }

    /** Waits for this many messages, and removes them. */
    List<GetResponse> take(String queue, int count) throws IOException {
        awaitReady(queue, count);
        var messages = new ArrayList<GetResponse>();
        while (messages.size() < count) {
            messages.add(channel.basicGet(queue, true));
        }
        return messages;
    }

    void put(String queue, List<GetResponse> messages) throws IOException {
        for (GetResponse message : messages) {
            channel.basicPublish("", queue, message.getProps(), message.getBody());
        }
    }

    @Override
    public void close() {
        connection.abort();
    }
}
