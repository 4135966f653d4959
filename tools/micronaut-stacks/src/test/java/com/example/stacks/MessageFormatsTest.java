package com.example.stacks;

import static com.example.stacks.TestApplication.HAS_SERDE_AND_JPA;
import static com.example.stacks.TestApplication.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.MessageMetadata;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTester;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.json.JsonMapper;
import io.micronaut.rabbitmq.connect.ChannelInitializer;
import io.micronaut.rabbitmq.connect.ChannelPool;
import io.micronaut.serde.annotation.Serdeable;
import io.micronaut.serde.config.naming.IdentityStrategy;
import io.micronaut.serde.config.naming.KebabCaseStrategy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application whose mapper uses snake case, and which has chosen that mapper for Warren's own events. */
class MessageFormatsTest {
    private static final String ENVIRONMENT = "formats";
    private static final String INCLUSION =
            HAS_SERDE_AND_JPA ? "micronaut.serde.serialization.inclusion" : "jackson.serialization-inclusion";
    private static final Duration STAY = Duration.ofSeconds(90);
    private static final List<Object> received = new CopyOnWriteArrayList<>();
    private static TestApplication application;
    private static Channel channel;

    @Serdeable
    @Event("format.parked.v1")
    record Parked(String carPlate, Duration stay) {}

    @Serdeable
    @Event("format.left.v1")
    record Left(String carPlate, Duration stay) {}

    @Event("format.towed.v1")
    record Towed(String carPlate, Duration stay) {}

    @Serdeable
    @Event("format.fined.v1")
    record Fined(String carPlate, Duration due, @Nullable Fine fine) {}

    record Fine(long totalCents) {}

    @Serdeable(naming = IdentityStrategy.class)
    @JsonNaming(PropertyNamingStrategies.LowerCamelCaseStrategy.class)
    @Event("format.washed.v1")
    record Washed(String carPlate, Duration stay) {}

    @Serdeable
    @Event(value = "format.seen.v1", aliases = "seen")
    record Seen(String carPlate, Duration stay) {}

    @Serdeable(naming = KebabCaseStrategy.class)
    @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
    @Event("format.paid.v1")
    record Paid(String carPlate, long totalCents) {}

    @Singleton
    @Requires(env = ENVIRONMENT)
    static class Listeners extends ChannelInitializer implements WarrenCustomizer {
        @Override
        public void initialize(Channel channel, String name) throws IOException {
            for (String queue : List.of("parked", "towed", "tap", "fined", "washed", "left", "paid")) {
                channel.queueDeclare(queue, true, false, false, null);
            }
        }

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Left.class, Fined.class).publishes(Towed.class, to -> to.exchange("").routingKey("towed"));
        }

        @WarrenListener(queues = "parked", transactional = false, retries = 1, retryDelay = "1ms")
        void parked(Parked parked, MessageMetadata message) {
            if (message.attempt() == 1) {
                throw new IllegalStateException("A retry must be read in the same way");
            }
            received.add(parked);
        }

        @WarrenListener(queues = "towed", transactional = false)
        void towed(Towed towed) {
            received.add(towed);
        }

        @WarrenListener(retries = 1, retryDelay = "1ms")
        void left(Left left, MessageMetadata message) {
            if (message.attempt() == 1 && left.carPlate().equals("retried")) {
                throw new IllegalStateException("A retry must be read in the same way");
            }
            received.add(left);
        }

        @WarrenListener(queues = "fined", transactional = false)
        void finedElsewhere(Fined fined) {
            received.add(fined);
        }

        @WarrenListener(queues = "left", transactional = false)
        void leftInAnExistingQueue(Left left) {
            received.add(left);
        }

        @WarrenListener(queues = "washed", transactional = false)
        void washed(Washed washed) {
            received.add(washed);
        }

        @WarrenListener(queues = "paid", transactional = false)
        void paid(Paid paid) {
            received.add(paid);
        }

        @WarrenListener
        void seen(Seen seen) {
            received.add(seen);
        }

        @WarrenListener
        void fined(Fined fined) {
            received.add(fined);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        application = new TestApplication(
                ENVIRONMENT,
                Map.of(
                        "warren.json", "application",
                        INCLUSION, "ALWAYS",
                        "jackson.property-naming-strategy", "SNAKE_CASE",
                        "micronaut.serde.property-naming-strategy", "SNAKE_CASE"));
        channel = application.context.getBean(ChannelPool.class).getChannel();
        channel.confirmSelect();
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void forgetEarlierEvents() throws SQLException {
        application.query("delete from dead_letters");
        received.clear();
    }

    private static void assertReceived(Object... events) throws Exception {
        application.warren().awaitIdle(LIMIT);
        assertThat(application.query("select reason from dead_letters")).isEmpty();
        assertThat(received).containsExactlyInAnyOrder(events);
    }

    private static void send(String queue, BasicProperties.Builder properties, String json) throws Exception {
        channel.basicPublish("", queue, properties.build(), json.replace('\'', '"').getBytes(UTF_8));
        channel.waitForConfirmsOrDie(LIMIT.toMillis());
    }

    @Test
    void each_class_that_serde_cannot_read_is_reported() {
        assertThat(application.startupWarnings)
                .hasSize(HAS_SERDE_AND_JPA ? 2 : 0)
                .allMatch(it -> it.matches(".*(Fined|Towed) is converted with Warren's mapper.*"));
    }

    @Test
    void a_plain_message_of_a_released_version_is_read_with_warrens_mapper() throws Exception {
        var released = new BasicProperties.Builder()
                .contentType("application/json")
                .contentEncoding("UTF-8")
                .appId("gate")
                .timestamp(new Date(0))
                .type("format.parked.v1")
                .messageId(UUID.randomUUID().toString());

        send("parked", released, "{'carPlate':'A-7','stay':90.000000000}");

        assertReceived(new Parked("A-7", STAY));
    }

    @Test
    void another_publisher_must_use_the_applications_naming() throws Exception {
        send("parked", new BasicProperties.Builder(), "{'car_plate':'A-7'}");
        send("parked", new BasicProperties.Builder(), "{'carPlate':'B-8'}");

        application.warren().awaitIdle(LIMIT);
        assertThat(received).containsExactly(new Parked("A-7", null));
        assertThat(application.query("select reason from dead_letters")).singleElement().asString().contains("naming-strategy");
    }

    @Test
    void a_value_that_the_applications_mapper_would_change_becomes_a_dead_letter() throws Exception {
        var complete = new BasicProperties.Builder().headers(Map.of("warren-zeros", "sent"));
        send("paid", new BasicProperties.Builder(), "{'car-plate':'A-7','total-cents':20}");
        send("paid", new BasicProperties.Builder(), "{'car-plate':'B-8'}");
        send("paid", new BasicProperties.Builder(), "{'car-plate':'C-9','total-cents':19.99}");
        send("paid", complete, "{'car-plate':'D-1','sum':20}");

        application.warren().awaitIdle(LIMIT);
        assertThat(received).containsExactlyInAnyOrder(new Paid("A-7", 20), new Paid("B-8", 0));
        assertThat(application.query("select reason from dead_letters")).hasSize(2).allMatch(it -> it.contains("total-cents"));
    }

    @Test
    void own_events_must_keep_their_empty_values() {
        var settings = Map.<String, Object>of("warren.enabled", false, "warren.json", "application");

        assertThatThrownBy(() -> ApplicationContext.run(settings, ENVIRONMENT).close()).hasMessageContaining(INCLUSION + "=ALWAYS");
    }

    @Test
    void what_serde_has_written_is_never_read_with_warrens_mapper() throws Exception {
        var marked = new BasicProperties.Builder().headers(Map.of("warren-json", "serde"));

        send("towed", marked, written(new Parked("A-7", STAY)));

        application.warren().awaitIdle(LIMIT);
        assertThat(received).isEqualTo(HAS_SERDE_AND_JPA ? List.of() : List.of(new Towed("A-7", STAY)));
        assertThat(application.query("select reason from dead_letters where reason like '%@Serdeable%'"))
                .hasSize(1 - received.size());
    }

    /** Jackson knows every class, so the application's naming applies to all of them. */
    private static String named(String json) {
        return HAS_SERDE_AND_JPA ? json : json.replace("carPlate", "car_plate").replace("totalCents", "total_cents");
    }

    private static String written(Object event) throws IOException {
        return application.context.getBean(JsonMapper.class).writeValueAsString(event);
    }

    @Test
    void a_class_may_have_its_own_naming() throws Exception {
        send("washed", new BasicProperties.Builder(), written(new Washed("A-7", STAY)));

        assertReceived(new Washed("A-7", STAY));
    }

    @Test
    void a_marked_message_under_an_alias_is_read_with_the_applications_mapper() throws Exception {
        var marked = new BasicProperties.Builder().type("seen").messageId("1").headers(Map.of("warren-json", "serde"));

        send("stacks.events", marked, written(new Seen("A-7", STAY)));

        assertReceived(new Seen("A-7", STAY));
    }

    @Test
    void own_events_are_written_with_the_applications_mapper_and_read_with_their_writers() throws Exception {
        channel.queueBind("tap", "format.events", "format.left.v1");
        application.inTransaction(() -> application.template.publish(new Left("retried", STAY)));
        assertReceived(new Left("retried", STAY));
        assertThat(channel.basicGet("tap", true).getBody()).asString(UTF_8).contains("car_plate");

        channel.queueBind("left", "format.events", "format.left.v1");
        var database = TestDatabase.fresh();
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.jdbcUrl());
            pool.setUsername(database.owner());
            pool.setPassword(database.password());
            try (var other = Warren.service("gate").database(pool).broker(application.vhost.amqpUri().toString())
                    .publishes(Left.class).start()) {
                other.transact(it -> {
                    other.publish(it, new Left("B-8", STAY));
                    return it;
                });
                other.awaitIdle(LIMIT);
            }
        }
        assertReceived(new Left("retried", STAY), new Left("B-8", STAY), new Left("B-8", STAY));
    }

    @Test
    void a_class_that_serde_does_not_know_keeps_working() throws Exception {
        List<Object> events = List.of(new Towed("A-7", STAY), new Fined("B-8", STAY, null));

        application.inTransaction(() -> events.forEach(application.template::publish));
        send("towed", new BasicProperties.Builder(), named("{'carPlate':'C-9'}"));
        send("fined", new BasicProperties.Builder(), named("{'carPlate':'D-1','fine':{'totalCents':7}}"));

        assertReceived(events.getFirst(), events.getLast(), new Towed("C-9", null), new Fined("D-1", null, new Fine(7)));
    }

    @Test
    void the_tester_converts_an_event_as_production_does() {
        var settings = Map.<String, Object>of("warren.enabled", false, "warren.json", "application", INCLUSION, "ALWAYS");
        try (var disabled = ApplicationContext.run(settings, ENVIRONMENT)) {
            disabled.getBean(WarrenTester.class).deliver(new Seen("A-7", STAY));
            disabled.getBean(WarrenTester.class).deliver(new Towed("B-8", STAY));
        }

        assertThat(received).containsExactly(new Seen("A-7", STAY), new Towed("B-8", STAY));
    }
}
