package dev.warren.system.chaos.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/** The virtual host that a run has to itself, and the faults that can be caused there. */
public record Vhost(String host, int port, String name, ManagementApi admin) {

    /** Keeps copies of the latest events, so that duplicates race with their originals. */
    private static final String COPIES = "chaos.copies";

    private static final int MOST_COPIES = 200;

    private interface Work<T> {
        T on(Channel channel) throws IOException, InterruptedException, TimeoutException;
    }

    String amqpUri() {
        return "amqp://%s:%s@%s:%s/%s"
                .formatted(
                        ManagementApi.encoded(admin.user()),
                        ManagementApi.encoded(admin.password()),
                        host,
                        port,
                        ManagementApi.encoded(name));
    }

    /** Starts to collect events for {@link #publishDuplicates}. The service must have declared its exchange. */
    void collectCopies() {
        withChannel(channel -> {
            channel.queueDeclare(COPIES, true, false, false, Map.of("x-max-length", MOST_COPIES));
            return channel.queueBind(COPIES, JobEvents.EXCHANGE, "#");
        });
    }

    /** Publishes the latest events again, and returns their number. */
    int publishDuplicates() {
        return withChannel(channel -> {
            var copies = new ArrayList<GetResponse>();
            while (copies.size() < MOST_COPIES) {
                GetResponse copy = channel.basicGet(COPIES, true);
                if (copy == null) {
                    break;
                }
                copies.add(copy);
            }
            channel.confirmSelect();
            for (GetResponse copy : copies) {
                channel.basicPublish(
                        JobEvents.EXCHANGE, copy.getEnvelope().getRoutingKey(), copy.getProps(), copy.getBody());
            }
            channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
            return copies.size();
        });
    }

    /** Closes the connections that the management API lists, and returns their number. */
    int closeConnections() {
        return admin.closeConnections(name);
    }

    /** Replaces the virtual host with an empty one, which to its clients is a new broker. */
    void replace() {
        admin.deleteVhost(name);
        admin.createVhost(name);
    }

    /** Deletes the service's queues with their messages. The journal stays. */
    void deleteQueues() {
        queues().forEach(queue ->
                admin.deleteIfThere("queues/" + ManagementApi.encoded(name) + "/" + ManagementApi.encoded(queue)));
    }

    /** Returns the ready messages in each queue of the service. Unlike the management API's figures, these are current. */
    Map<String, Long> readyMessages() {
        return withChannel(channel -> {
            var counts = new TreeMap<String, Long>();
            for (String queue : queues()) {
                counts.put(queue, channel.messageCount(queue));
            }
            return counts;
        });
    }

    /** While a queue has consumers, it may hold unacknowledged messages that {@link #readyMessages} does not count. */
    boolean hasConsumers() {
        return withChannel(channel -> {
            for (String queue : queues()) {
                if (channel.consumerCount(queue) > 0) {
                    return true;
                }
            }
            return false;
        });
    }

    private Iterable<String> queues() {
        return admin.queues(name).stream()
                .map(ManagementApi.QueueView::name)
                .filter(queue -> queue.startsWith(JobService.NAME + ".") && queue.contains(".events"))
                .toList();
    }

    private <T> T withChannel(Work<T> work) {
        try (var connection = admin.connections(host, port, name).newConnection()) {
            return work.on(connection.createChannel());
        } catch (IOException | TimeoutException e) {
            throw new LocalException(
                    "CHAOS_BROKER", "A request to the broker on port %s failed; see its log: %s".formatted(port, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "Interrupted while waiting for the broker", e);
        }
    }
}
