package dev.warren.system.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.internal.system.Jvm;
import dev.warren.messaging.database.Sql;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Unchanged Spring AMQP and Node.js clients send to and receive from a Warren service that is killed on the way. */
@NeedsNoSystem
@WithBrokerAndDatabase
@Tag("slow")
class OtherClientsIT {

    private static final int EACH = 150;
    private static final int BEFORE_THE_KILL = 100;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void every_order_is_shipped_once_and_both_clients_learn_of_it(TestDatabase database, TestVhost vhost)
            throws Exception {
        NodePrograms.file("amqplib");
        DataSource pool = database.pool();
        Sql.transact(pool, it -> Sql.update(it, "create table parcels (reference text)"));
        var all = Stream.of("spring-", "node-")
                .flatMap(client -> IntStream.range(0, EACH).mapToObj(i -> client + i))
                .toList();
        try (var spring = new AnnotationConfigApplicationContext()) {
            spring.registerBean(CachingConnectionFactory.class, () -> new CachingConnectionFactory(vhost.amqpUri()));
            spring.register(SpringTeam.class);
            spring.refresh();
            var node = new FutureTask<>(() -> NodePrograms.run("plain-client.mjs", vhost.amqpUri(), EACH, all.size()));
            Thread.ofPlatform().daemon().start(node);
            for (String reference : all.subList(0, EACH)) {
                spring.getBean(RabbitTemplate.class)
                        .convertAndSend("orders", "order.new", new SpringTeam.NewOrder(reference, 1));
            }

            Process first = shipping(database, vhost, BEFORE_THE_KILL);
            await().until(() -> parcels(pool).size() == BEFORE_THE_KILL);
            assertThat(first.destroyForcibly().waitFor())
                    .as("exit code of SIGKILL")
                    .isEqualTo(137);
            shipping(database, vhost, Integer.MAX_VALUE);

            await().untilAsserted(() ->
                    assertThat(spring.getBean(SpringTeam.class).shipped).containsExactlyInAnyOrderElementsOf(all));
            assertThat(node)
                    .succeedsWithin(Await.LIMIT)
                    .satisfies(it -> assertThat(it.lines()).containsExactlyInAnyOrderElementsOf(all));
            assertThat(parcels(pool)).containsExactlyInAnyOrderElementsOf(all);
        }
    }

    private Process shipping(TestDatabase database, TestVhost vhost, int commits) throws IOException {
        var command = Jvm.brief("-cp", System.getProperty("java.class.path"), Shipping.class.getName());
        command.addAll(List.of(
                database.jdbcUrl(),
                database.owner(),
                database.password(),
                vhost.amqpUri().toString(),
                "" + commits));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "shipping-" + processes.size() + ".log")
                        .toFile())
                .start();
        processes.add(process);
        return process;
    }

    private static List<String> parcels(DataSource database) throws SQLException {
        return Sql.select(database, "select reference from parcels", row -> row.text("reference"));
    }
}
