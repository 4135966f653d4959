package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warehouse.Arrived;
import dev.warren.messaging.broker.Connections;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.journal.JournalScan;
import dev.warren.messaging.topology.Definitions;
import java.time.Instant;
import java.util.concurrent.Executors;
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
    void a_reader_keeps_its_connection_while_entries_arrive() throws Exception {
        try (var publishing = factory.newConnection();
                var reading = Connections.open(factory, "reader");
                var threads = Executors.newSingleThreadExecutor()) {
            var reader = threads.submit(() -> {
                long end = 0;
                for (int i = 0; i < 200; i++) {
                    end = JournalScan.end(reading);
                }
                return end;
            });
            var channel = publishing.createChannel();
            channel.confirmSelect();
            while (!reader.isDone()) {
                channel.basicPublish("", Definitions.JOURNAL, null, new byte[0]);
                channel.waitForConfirmsOrDie();
            }

            assertThat(reader.get()).isPositive();
            assertThat(reading.getCloseReason()).isNull();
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
