package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.MessageProperties;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.RabbitAdmin;
import dev.warren.messaging.Retries;
import dev.warren.messaging.requests.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A service on a broker that has other teams' queues, other policies and narrow permissions. */
@Tag("slow")
class SharedBrokerIT {
    private static final String PREFIX = "^workshop\\..*";
    private static final Request<Job, Job> ECHO = new Request<>("workshop.echo.v1", Job.class, Job.class);

    @Event("erp.booked.v1")
    record Booked(String name) {}

    @Event("supplier.shipped.v1")
    record Shipped(String name) {}

    private final List<ILoggingEvent> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            event.prepareForDeferredProcessing();
            logged.add(event);
        }
    };
    private Logger log;
    private Workshop workshop;
    private BrokerSetup broker;

    @BeforeEach
    void open() throws Exception {
        workshop = new Workshop();
        broker = new BrokerSetup(workshop.vhost);
        appender.start();
        // SLF4J returns a substitute while another test's thread initializes it.
        log = (Logger) await().until(() -> LoggerFactory.getLogger("dev.warren"), Logger.class::isInstance);
        log.addAppender(appender);
    }

    @AfterEach
    void close() throws InterruptedException {
        log.detachAppender(appender);
        workshop.close();
        broker.close();
    }

    @Test
    void an_import_leaves_the_virtual_host_and_other_policies_unchanged_and_matches_no_other_queue() throws Exception {
        var admin = workshop.vhost.admin();
        String vhost = "vhosts/" + RabbitAdmin.encoded(workshop.vhost.name());
        admin.put(vhost, Map.of("description", "for all teams"));
        var names = List.of("requests", "events", "journal");
        names.forEach(name -> broker.policy(name, "^legacy$", Map.of("max-length", 7)));
        var queues = List.of("crm.requests", "crm.events", "old.workshop.events.dead", "workshop.reports.requests");
        var definitions =
                (ObjectNode) new ObjectMapper().readTree(withEveryQueue().definitions(workshop.vhost.name()));
        // Users are shared with the other tests.
        definitions.remove(List.of("users", "permissions"));

        admin.importDefinitions(definitions.toString());

        assertThat(admin.get(vhost).path("description").asText()).isEqualTo("for all teams");
        assertThat(names)
                .allMatch(
                        it -> broker.get("policies", it).get("pattern").asText().equals("^legacy$"));
        assertThat(definitions.findValuesAsText("pattern"))
                .noneMatch(pattern ->
                        queues.stream().anyMatch(Pattern.compile(pattern).asPredicate()));
    }

    @Test
    void retries_do_not_depend_on_a_policy() throws Exception {
        var service = workshop.service()
                .retries(Job.class, Retries.times(2, Duration.ofSeconds(1)))
                .on(Job.class, (job, transaction) -> {
                    if (transaction.message().attempt() <= 2) {
                        throw new IllegalStateException("not yet");
                    }
                    Workshop.store(transaction, job.name());
                });
        broker.policy("provider", ".*", Map.of("message-ttl", 600_000, "dead-letter-exchange", "amq.fanout"));
        broker.importDefinitions(service.definitions(workshop.vhost.name()));
        var warren = workshop.start(service);

        workshop.publish(Workshop.jobs(5));

        await().until(() -> workshop.done().size() == 5);
        assertThat(warren.health()).containsEntry("progress", "up");
    }

    @Test
    void under_another_policy_no_queue_drops_a_message_for_its_length_or_the_default_delivery_limit() throws Exception {
        broker.policy("provider", ".*", Map.of("max-length", 1));
        broker.importDefinitions(withEveryQueue().definitions(workshop.vhost.name()));

        for (String name : List.of("events", "events.dead", "handler.notes.events", "source.amq.topic.events")) {
            String queue = "workshop." + name;
            var channel = broker.channel();
            for (byte number = 0; number < 4; number++) {
                channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, new byte[] {number});
                channel.waitForConfirms();
            }
            for (int delivery = 0; delivery < 25; delivery++) {
                var first = await().pollInSameThread()
                        .pollDelay(Duration.ofMillis(2))
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> channel.basicGet(queue, false), Objects::nonNull);
                if (delivery == 0) {
                    assertThat(first.getBody()).as(queue).containsExactly(0);
                    channel.queuePurge(queue);
                }
                channel.basicReject(first.getEnvelope().getDeliveryTag(), true);
            }
        }
    }

    @Test
    void with_the_journal_off_no_stream_is_listed_declared_or_waited_for() throws Exception {
        var service = storing().set("messaging.topology.journal", false);
        assertThat(service.definitions("/")).doesNotContain("journal", "stream");

        workshop.start(service);
        workshop.publish(new Job("a"));

        await().until(() -> workshop.done().size() == 1);
        assertThat(broker.names("queues")).doesNotContain("events.journal");
        assertThat(warnings(workshop.vhost.name())).isEmpty();
    }

    @Test
    void a_service_that_catches_up_keeps_the_stream_although_it_journals_nothing() throws Exception {
        workshop.start(storing().set("messaging.topology.journal", false).catchesUp());

        assertThat(workshop.vhost.admin().bindings(workshop.vhost.name()))
                .filteredOn(it -> it.destination().equals("events.journal"))
                .extracting(it -> it.source())
                .containsExactlyInAnyOrder("", "workshop.own");
    }

    @Test
    void a_user_with_only_its_prefix_runs_a_service_and_what_is_missing_is_reported_until_it_is_granted()
            throws Exception {
        var warren = workshop.start(storing()
                .broker(broker.grant(PREFIX, PREFIX, PREFIX))
                .set("messaging.bindings-interval", Duration.ofSeconds(1))
                .answers(ECHO, job -> job)
                .handler(
                        "notes",
                        Note.class,
                        it -> it.retries(Retries.times(1, Duration.ofSeconds(1)))
                                .nonTransactional((note, message) -> {
                                    throw new IllegalStateException("never");
                                })));

        workshop.publish(new Job("a"), new Note("b"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().attempts()).isEqualTo(2);
        await().until(() -> workshop.done().size() == 1
                && warnings(broker.user).size() >= 5
                && warren.health().containsKey("recovery"));
        assertThat(warren.isReady()).isTrue();
        assertThat(Stream.of("registry", "requests", "journal", "recovery").map(warren.health()::get))
                .allSatisfy(it -> assertThat(it).asString().contains("ACCESS_REFUSED"));
        assertThatThrownBy(warren.ask(ECHO, new Job("a"), Duration.ofSeconds(5))::get)
                .hasMessageContaining("replies.workshop");
        assertThat(warnings(broker.user))
                .as("registry, replies, requests, journal and marker")
                .hasSize(5);

        broker.grant(".*", ".*", ".*");

        await().untilAsserted(() -> assertThat(warren.health()).doesNotContainKeys("registry", "requests", "journal"));
        await().ignoreException(ExecutionException.class)
                .until(
                        () -> warren.ask(ECHO, new Job("a"), Duration.ofSeconds(5))
                                .get(),
                        new Job("a")::equals);
        assertThat(warren.health()).doesNotContainKey("queueGap");
    }

    @Test
    void a_user_with_only_its_prefix_runs_a_service_where_the_shared_names_exist() throws Exception {
        workshop.start(storing()).close();

        var warren = workshop.start(storing().broker(broker.grant(PREFIX, PREFIX, PREFIX)));
        workshop.publish(new Job("a"));

        await().until(() -> workshop.done().size() == 1
                && warren.health().keySet().containsAll(List.of("registry", "requests", "journal")));
    }

    @Test
    void a_service_that_must_catch_up_reports_that_it_may_not_read_the_journal() throws Exception {
        try (var warren = storing()
                .catchesUp()
                .broker(broker.grant(PREFIX, PREFIX, PREFIX))
                .start()) {
            await().untilAsserted(() -> assertThat(warren.health().get("consuming"))
                    .asString()
                    .contains("cannot catch up with the journal"));
            assertThat(warren.health().get("journal")).asString().contains("ACCESS_REFUSED");
            assertThat(warren.isReady()).isFalse();
        }
    }

    @Test
    void refused_heartbeats_are_reported() throws Exception {
        var warren = workshop.start(storing()
                .set("messaging.registry.interval", Duration.ofSeconds(1))
                .broker(broker.grant(".*", "^(?!registry$).*", ".*")));

        warren.registry().announce("127.0.0.1", 8080, "1", List.of());

        await().until(() -> warren.health().containsKey("registry"));
        broker.grant(".*", ".*", ".*");
        await().until(() -> !warren.health().containsKey("registry"));
    }

    @Test
    void the_manual_and_the_javadoc_list_everything_that_warren_declares() throws Exception {
        broker.channel().queueDeclare("legacy", true, false, false, Map.of());
        var service = withEveryQueue()
                .handler("legacy", Shipped.class, it -> it.queues("legacy").transactional((shipped, transaction) -> {}))
                .catchesUp();
        broker.importDefinitions(service.definitions(workshop.vhost.name()));
        var warren = workshop.start(service);
        await().until(() -> warren.requests().isOpen()
                && broker.names("queues").stream()
                                .filter(it -> it.startsWith("registry."))
                                .count()
                        == 2
                && broker.names("exchanges").stream().anyMatch(it -> it.contains(".marker.")));
        var declared = new ArrayList<>(broker.names("exchanges"));
        declared.removeIf(it -> it.isEmpty() || it.startsWith("amq."));
        declared.addAll(broker.names("queues"));
        declared.remove("legacy");
        declared.addAll(broker.names("policies"));
        declared.addAll(workshop.texts("""
                select tablename from pg_tables where schemaname = current_schema() and tablename <> 'done'"""));

        var onBroker = Files.readAllLines(Path.of("../../docs/library/production.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line ->
                        Pattern.compile("`(.+?)`").matcher(line.split("\\|")[1]).results());
        var tables = Files.readAllLines(Path.of("src/main/java/dev/warren/Tables.java")).stream()
                .filter(line -> line.contains("<li>"))
                .flatMap(line -> Pattern.compile("@code (\\w+)").matcher(line).results());
        var listed = Stream.concat(onBroker, tables)
                .map(name -> name.group(1)
                        .replace(".", "\\.")
                        .replace("SERVICE", "workshop")
                        .replace("PREFIX", "\\w+")
                        .replaceAll("HANDLER|EXCHANGE|QUEUE|UUID", ".+"))
                .toList();

        assertThat(declared).allMatch(name -> listed.stream().anyMatch(name::matches), "listed");
        assertThat(listed).allMatch(name -> declared.stream().anyMatch(it -> it.matches(name)), "declared");
    }

    private WarrenBuilder storing() {
        return workshop.service().on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name()));
    }

    private WarrenBuilder withEveryQueue() {
        return storing()
                .answers(ECHO, job -> job)
                .handler("notes", Note.class, it -> it.nonTransactional((note, message) -> {}))
                .consumes(Booked.class, from -> from.exchange("amq.topic", "booked"))
                .on(Booked.class, (booked, transaction) -> {})
                .on(Shipped.class, (shipped, transaction) -> {});
    }

    /** Other tests log at the same time, so a warning must name something of this test. */
    private List<String> warnings(String naming) {
        return logged.stream()
                .filter(it -> it.getLevel().isGreaterOrEqual(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .filter(it -> it.contains(naming))
                .toList();
    }
}
