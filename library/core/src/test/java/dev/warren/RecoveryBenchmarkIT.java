package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warehouse.Arrived;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.local.Await;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares a journal of a million entries with the inbox in a heap of 256 MB. Run it with
 * {@code -Dwarren.benchmark=true}; {@code -Dwarren.benchmark.entries} sets another size.
 *
 * <p>On two virtual cores with RabbitMQ 4.2, {@code recovery().gap()} took 59 s, beside the service's own comparison.
 */
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it only measures")
class RecoveryBenchmarkIT {

    private static final int ENTRIES = Integer.getInteger("warren.benchmark.entries", 1_000_000);

    /** Every tenth event is missing. The ids are scattered, as those of named handlers are. */
    private static final String INBOX = """
            insert into inbox select md5(n::text)::uuid, now() from generate_series(0, %s - 1) as n where n %% 10 > 0""";

    @Test
    void compares_the_journal(@TempDir Path folder) throws Exception {
        try (var warehouse = new Warehouse()) {
            Warren first = warehouse.start(warehouse.stock());
            warehouse.awaitExchanges(1);
            first.close();
            fillJournal(warehouse.add(new BrokerSetup(warehouse.vhost)).channel());
            warehouse.execute(INBOX.formatted(Integer.toString(ENTRIES)));

            Path output = folder.resolve("output");
            var command = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx256m",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            RecoveryBenchmarkIT.class.getName(),
                            warehouse.database.getJdbcUrl(),
                            warehouse.database.getUsername(),
                            warehouse.database.getPassword(),
                            warehouse.vhost.amqpUri().toString())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            int exitCode = command.start().waitFor();

            System.out.println(Files.readString(output));
            assertThat(exitCode).isZero();
            assertThat(output).content().contains("found %s missing".formatted(Math.ceilDiv(ENTRIES, 10)));
        }
    }

    private static void fillJournal(Channel channel) throws Exception {
        var service = Warren.service("dock").publishes(Arrived.class);
        var messages = new EventMessages<>(service.participant(), service.contract());
        channel.queueBind(Definitions.JOURNAL, "amq.direct", "pallet.arrived.v1");
        for (int n = 0; n < ENTRIES; n++) {
            var hash = ByteBuffer.wrap(
                    MessageDigest.getInstance("MD5").digest(Integer.toString(n).getBytes(StandardCharsets.UTF_8)));
            var event = new PublishedEvent(new Arrived("pallet " + n), 1, Instant.now());
            Message message =
                    messages.write(new UUID(hash.getLong(), hash.getLong()), event, null, SpanContext.getInvalid());
            channel.basicPublish("amq.direct", message.routingKey(), message.properties(), message.body());
            if (n % 5_000 == 0) {
                channel.waitForConfirmsOrDie();
            }
        }
        channel.waitForConfirmsOrDie();
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** The service's own job compares at the same time, as it does when an operator asks. */
    public static void main(String[] arguments) throws Exception {
        try (var database = new HikariDataSource()) {
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            try (Warren warren = Warren.service("stock")
                    .database(database)
                    .broker(arguments[3])
                    .on(Arrived.class, (it, transaction) -> {})
                    .start()) {
                warren.awaitBroker(Await.LIMIT);
                warren.recovery().suspect(Instant.EPOCH);
                Duration cpuBefore = cpu();
                long began = System.nanoTime();
                long missing = warren.recovery().gap().orElseThrow().missing();
                System.out.printf(
                        "The comparison found %s missing events in %s ms, with %s ms of this JVM's CPU%n",
                        missing,
                        Duration.ofNanos(System.nanoTime() - began).toMillis(),
                        cpu().minus(cpuBefore).toMillis());
            }
        }
    }
}
