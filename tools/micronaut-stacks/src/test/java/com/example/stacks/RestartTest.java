package com.example.stacks;

import static com.example.stacks.TestApplication.LIMIT;
import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.ShutdownEvent;
import io.micronaut.context.event.StartupEvent;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.type.Argument;
import io.micronaut.rabbitmq.annotation.Queue;
import io.micronaut.rabbitmq.annotation.RabbitListener;
import io.micronaut.rabbitmq.connect.ChannelInitializer;
import io.micronaut.runtime.event.annotation.EventListener;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.Async;
import io.micronaut.serde.Encoder;
import io.micronaut.serde.Serializer;
import io.micronaut.serde.annotation.Serdeable;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Month;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application runs with Serde on new tables, and then with Jackson, the rows that format 8 leaves, a backlog and a
 * second broker. The expected JSON was recorded from the releases of formats 8 and 10.
 */
@Tag("serde")
class RestartTest {
    private static final String ENVIRONMENT = "restart";
    private static final Booked BOOKED =
            new Booked(new Date(1803896130123L), Duration.ofSeconds(90), Month.MARCH, List.of(), "");
    private static final List<Booked> received = new CopyOnWriteArrayList<>();
    private static final List<String> scanned = new CopyOnWriteArrayList<>();
    private static TestApplication application;
    private static Connection broker;
    private static Channel channel;
    private static Run onNewTables;
    private static Run fromFormat8;

    private record Run(String sent, Booked read) {}

    @Serdeable
    @Event("garage.booked.v1")
    record Booked(Date from, Duration stay, Month month, List<String> extras, String note) {}

    @Serdeable
    @Event("garage.washed.v1")
    public static class Washed {
        public String car = "A-7";
    }

    @Serdeable
    @Event("garage.towed.v1")
    public static class Towed {
        public String car = "B-8";
    }

    @Singleton
    static class TowedSerializer implements Serializer<Towed> {
        @Override
        public void serialize(Encoder json, EncoderContext context, Argument<? extends Towed> type, Towed towed)
                throws IOException {
            json.encodeString(towed.car);
        }
    }

    @Event("garage.scanned.v1")
    record Scanned(String code) {}

    @Singleton
    @Requires(env = ENVIRONMENT)
    static class Garage extends ChannelInitializer implements WarrenCustomizer {
        @Override
        public void initialize(Channel channel, String name) throws IOException {
            for (String queue : List.of("in", "out", "scans")) {
                channel.queueDeclare(queue, true, false, false, null);
            }
        }

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Scanned.class)
                    .publishes(Booked.class, to -> to.exchange("").routingKey("out"))
                    .publishes(Towed.class, to -> to.exchange("").routingKey("out"));
        }

        @WarrenListener(queues = "in", transactional = false)
        void booked(Booked booked) {
            received.add(booked);
        }

        @WarrenListener
        void scanned(Scanned scan) {
            scanned.add(scan.code());
        }
    }

    @Singleton
    @Requires(property = "washing")
    static class Washing implements WarrenCustomizer {
        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Washed.class, to -> to.exchange("").routingKey("out"));
        }
    }

    @RabbitListener
    @Requires(env = ENVIRONMENT)
    static class Scanner {
        @Inject
        WarrenTemplate warren;

        /** A wait in {@code publish} would not save the backlog if the start failed, so Warren must already run. */
        @Queue("scans")
        void receive(String code) {
            assertThat(warren.warren().isAlive()).isTrue();
            scan(code);
        }

        @Transactional
        void scan(String code) {
            warren.publish(new Scanned(code));
        }

        @Async(TaskExecutors.IO)
        @Transactional(propagation = REQUIRES_NEW)
        void separately(Runnable work) {
            work.run();
        }

        @Async(TaskExecutors.IO)
        @Transactional
        void joining(Runnable work) {
            work.run();
        }
    }

    @Context
    @Requires(env = ENVIRONMENT)
    @Requires(missingProperty = "washing")
    static class EarlyAndLate implements ApplicationEventListener<StartupEvent>, Ordered {
        @Inject
        Scanner scanner;

        @PostConstruct
        void startThread() {
            Thread.ofPlatform().start(() -> scanner.scan("thread"));
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void onApplicationEvent(StartupEvent event) {
            scanner.scan("startup");
        }

        /** Stops Warren first, as if its own shutdown listener had already run. */
        @EventListener
        void stop(ShutdownEvent event) throws InterruptedException {
            scanner.warren.warren().close();
            scanner.scan("shutdown");
        }
    }

    @BeforeAll
    static void runTwice() throws Exception {
        application = new TestApplication(ENVIRONMENT, Map.of("warren.json", "application-for-existing"));
        String uri = application.vhost.amqpUri().toString();
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        broker = factory.newConnection();
        channel = broker.createChannel();
        channel.confirmSelect();
        onNewTables = exchange("{'from':'2027-03-01T10:15:30.123Z','stay':90000000000,'month':'MARCH'}");
        application.context.close();

        application.query("delete from warren_instances; update warren_services set id = default");
        application.query("update outbox set claimed_at = claimed_at - interval '1 hour'");
        send("scans", "backlog");
        application.start(Map.of(
                "warren.json", "default", "washing", true, "rabbitmq.servers.default.uri", uri, "rabbitmq.servers.partner.uri", uri));
        fromFormat8 = exchange("{'from':1803896130123,'stay':90.000000000,'month':'MARCH','extras':[],'note':''}");
    }

    @AfterAll
    static void stop() throws IOException {
        broker.close();
        application.close();
    }

    private static void send(String queue, String body) throws Exception {
        channel.basicPublish("", queue, null, body.replace('\'', '"').getBytes(UTF_8));
        channel.waitForConfirmsOrDie(LIMIT.toMillis());
    }

    private static Run exchange(String json) throws Exception {
        send("in", json);
        return new Run(sent(BOOKED), received.removeFirst());
    }

    private static String sent(Object event) throws Exception {
        application.inTransaction(() -> application.template.publish(event));
        application.warren().awaitIdle(LIMIT);
        return new String(channel.basicGet("out", true).getBody(), UTF_8).replace('"', '\'');
    }

    @Test
    void new_tables_keep_the_json_of_format_10() {
        assertThat(onNewTables.sent())
                .isEqualTo("{'from':'2027-03-01T10:15:30.123Z','stay':90000000000,'month':'MARCH'}");
        assertThat(onNewTables.read()).isEqualTo(new Booked(BOOKED.from(), BOOKED.stay(), Month.MARCH, null, null));
    }

    @Test
    void earlier_tables_keep_the_json_of_format_8() throws Exception {
        assertThat(fromFormat8.sent()).isEqualTo(
                "{'from':'2027-03-01T10:15:30.123+00:00','stay':90.000000000,'month':'MARCH','extras':[],'note':''}");
        assertThat(sent(new Washed())).isEqualTo("{'car':'A-7'}");
        assertThat(fromFormat8.read()).isEqualTo(BOOKED);
    }

    @Test
    void the_published_fields_are_recorded_with_each_mapper() throws Exception {
        String fields = "extras\nfrom\nmonth\nnote\nstay";

        assertThat(application.query(
                        "select convert_from(fields, 'UTF8') from warren_published_fields where type = 'garage.booked.v1'"))
                .containsExactly(fields, fields);
    }

    @Test
    void a_class_that_serde_would_send_empty_stops_the_start() {
        var settings = Map.<String, Object>of("warren.enabled", false, "washing", true, "warren.json", "application-for-existing");

        assertThatThrownBy(() -> ApplicationContext.run(settings).close()).hasMessageContaining("Washed would be sent as {}");
    }

    @Test
    void a_field_on_which_the_mappers_disagree_stops_the_start_until_one_is_chosen() {
        assertThatThrownBy(() -> ApplicationContext.run(Map.of("warren.enabled", false, "washing", true)).close())
                .hasMessageContainingAll("[car] of " + Washed.class.getName(), "json=default", "json=application-for-existing");
    }

    @Test
    void early_and_late_callers_lose_no_event() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(scanned).containsOnlyOnce("thread", "startup", "shutdown", "backlog"));
    }

    @Test
    void an_async_method_that_outlives_its_callers_transaction_is_told_what_works() {
        var scanner = application.context.getBean(Scanner.class);
        var committed = new CompletableFuture<Void>();
        var begun = new CountDownLatch(2);
        var joined = new FutureTask<>(() -> publishAfter(begun, committed, "joined"), null);

        application.inTransaction(() -> {
            scanner.joining(joined);
            scanner.separately(() -> publishAfter(begun, committed, "separate"));
            await().atMost(LIMIT).until(() -> begun.getCount() == 0);
        });
        committed.complete(null);

        assertThat(joined).failsWithin(LIMIT).withThrowableThat().withMessageContainingAll("@Async", "REQUIRES_NEW");
        await().atMost(LIMIT).until(() -> scanned.contains("separate"));
    }

    private static void publishAfter(CountDownLatch begun, CompletableFuture<Void> committed, String code) {
        begun.countDown();
        committed.join();
        application.template.publish(new Scanned(code));
    }
}
