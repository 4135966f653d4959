package dev.warren.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.local.Jvm;
import dev.warren.local.OnRealParts;
import dev.warren.local.Ports;
import dev.warren.local.Secrets;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Said;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Traces;
import io.opentelemetry.api.trace.SpanContext;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that another team wrote against the first release, compiled against today's artifacts. */
@OnRealParts
@Tag("slow")
class PointsServiceIT {

    private static final String JAR = "../points-service/target/points-service.jar";
    private static final String CONFIRMED = "order.confirmed.v1";

    @Test
    void it_prints_its_definitions_starts_and_gives_points(TestDatabase tables, TestVhost vhost) throws Exception {
        try (var printed = new ProcessBuilder(Jvm.JAVA, "-cp", JAR, "com.acme.points.Topology")
                .start()
                .getInputStream()) {
            vhost.admin()
                    .importDefinitions(new String(printed.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("\"warren\"", '"' + vhost.name() + '"'));
        }
        String password = Secrets.newPassword();
        vhost.admin().putUser("points-service", password, "management");
        var order = confirm(vhost);
        var builder = new ProcessBuilder(
                        Jvm.JAVA, "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", JAR)
                .redirectErrorStream(true)
                .redirectOutput(new File("target/points-service.log"));
        builder.environment()
                .putAll(Map.of(
                        "MICRONAUT_SERVER_PORT", Integer.toString(Ports.anyFree()),
                        "DATASOURCES_DEFAULT_URL", tables.jdbcUrl(),
                        "DATASOURCES_DEFAULT_USERNAME", tables.owner(),
                        "DATASOURCES_DEFAULT_PASSWORD", tables.password(),
                        "RABBITMQ_HOST", vhost.host(),
                        "RABBITMQ_PORT", Integer.toString(vhost.port()),
                        "RABBITMQ_VIRTUAL_HOST", vhost.name(),
                        "RABBITMQ_USERNAME", "points-service",
                        "RABBITMQ_PASSWORD", password));

        var service = builder.start();
        try (var database = DriverManager.getConnection(tables.jdbcUrl(), tables.owner(), tables.password())) {
            await().atMost(Duration.ofMinutes(3))
                    .failFast("it has ended: target/points-service.log", () -> !service.isAlive())
                    // Until it has made its table.
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .untilAsserted(
                            () -> assertThat(Sql.select(database, "select * from points", row -> row.number("points")))
                                    .containsExactly(order.total().getAmountMajorLong()));
        } finally {
            service.destroyForcibly().waitFor();
            vhost.admin().deleteUser("points-service");
        }
    }

    private static OrderConfirmed confirm(TestVhost vhost) throws Exception {
        try (var example = Catalogue.class.getResourceAsStream("/examples/" + CONFIRMED + ".json");
                var connection = vhost.admin()
                        .connections(vhost.host(), vhost.port(), vhost.name())
                        .newConnection();
                var channel = connection.createChannel()) {
            var order = (OrderConfirmed) Catalogue.read(CONFIRMED, example.readAllBytes());
            var message = new EventMessages<>(
                            new Participant("order-service", "order", Set.of()), EventContract.IMPERSONAL)
                    .write(new Said(order, 3, Instant.now()), null, Traces.next(SpanContext.getInvalid()));
            channel.confirmSelect();
            channel.basicPublish(message.exchange(), message.routingKey(), message.properties(), message.body());
            channel.waitForConfirmsOrDie();
            return order;
        }
    }
}
