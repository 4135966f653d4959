package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warehouse.Arrived;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.amqp.Subscription;
import dev.warren.internal.journal.JournalScan;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalScanIT {

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final ConnectionFactory factory = new ConnectionFactory();

    JournalScanIT() throws Exception {
        factory.setUri(warehouse.vhost.amqpUri());
        warehouse.publish(new Arrived("declares the journal"));
    }

    @Test
    void a_delivery_whose_consumer_the_client_does_not_know_leaves_the_connection_open() throws Exception {
        try (var broker = Connections.open(factory, "reader")) {
            var channel = broker.createChannel();
            var arrived = new CopyOnWriteArrayList<Delivery>();
            var reader = new Subscription(
                    channel, Definitions.JOURNAL, 10, Map.of(JournalScan.OFFSET, "first"), arrived::add);

            // Without a confirmation, the client is in the same state as when a delivery overtakes it.
            channel.asyncRpc(new AMQP.Basic.Consume.Builder()
                    .queue(Definitions.JOURNAL)
                    .consumerTag("unknown")
                    .nowait()
                    .arguments(Map.of(JournalScan.OFFSET, "first"))
                    .build());
            for (int count = 2; count <= 3; count++) {
                int expected = count;
                warehouse.publish(new Arrived("later"));
                await().until(() -> arrived.size() >= expected || reader.gone().isDone());
            }

            reader.requireAlive();
            assertThat(arrived).map(JournalScan::offset).doesNotHaveDuplicates();
        }
    }

    @Test
    void a_scan_reads_more_large_entries_than_its_connection_has_room_for() throws Exception {
        var body = new byte[4 << 20];
        long count = MessageSize.room() / body.length + 2;
        try (var broker = Connections.open(factory, "reader")) {
            var channel = broker.createChannel();
            channel.confirmSelect();
            for (int i = 0; i < count; i++) {
                channel.basicPublish("", Definitions.JOURNAL, null, body);
                channel.waitForConfirmsOrDie();
            }
            long read = 0;
            try (var scan = new JournalScan(broker, Instant.EPOCH, JournalScan.end(broker))) {
                for (var entry = scan.next(); entry != null; entry = scan.next()) {
                    read += entry.body().length / body.length;
                }
            }
            assertThat(read).isEqualTo(count);
        }
    }
}
