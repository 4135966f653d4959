package dev.warren.system.inputs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.Channel;
import dev.warren.fixtures.TestSeed;
import dev.warren.local.Await;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.inputs.BadMessages.BadMessage;
import dev.warren.system.inputs.BadRequests.BadRequest;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thousand bad inputs, half of them requests and half of them messages, at the same time: nothing of them is accepted, nothing changes,
 * nobody dies, and the orders that go on coming are confirmed. How many is {@code -Dwarren.bad-inputs}, which ones {@code -Dwarren.seed}.
 */
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST_BUT_ONE)
@Tag("slow")
class BadInputsIT {

    private static final Logger log = LoggerFactory.getLogger(BadInputsIT.class);
    private static final int INPUTS =
            Integer.getInteger("warren.bad-inputs", Boolean.getBoolean("warren.long") ? 3_000 : 1_000);
    private static final long SEED = TestSeed.of(BadInputsIT.class);
    private static final int AT_A_TIME = 16;

    /** Between two healthy orders. */
    private static final Duration APART = Duration.ofMillis(600);

    private static final String MOST =
            "select percentile_disc(0.9) within group (order by extract(epoch from updated_at - placed_at) * 1000)::bigint from orders where user_id = '%s'";

    /** Much shorter than the time that the queues would need if every bad message blocked its queue for one retry delay. */
    private static final Duration AT_MOST = Duration.ofSeconds(60).plusMillis(12L * INPUTS);

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Corpora CORPORA = Corpora.read();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static Rig system;
    private static Books books;
    private static String user;

    @BeforeAll
    static void start(Rig rig) throws IOException {
        system = rig;
        books = new Books(system.database());
        user = system.edge("user-service")
                .post("/users", Orders.user("Ada", "ada@example.org", "1000000.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    @Test
    void bad_inputs_change_nothing_and_hold_up_nobody() throws Exception {
        assertThat(new Quiescence(system.live(), Broker.FIGURES_AGE).await(AT_MOST))
                .isEmpty();
        var start = Instant.now();
        var rows = books.rows();
        var processes = processes();
        var switches = switches();
        var requests = new BadRequests(CORPORA, SEED).take(INPUTS / 2);
        var bad = new BadMessages(CORPORA, SEED);
        var messages = bad.take(INPUTS / 2);

        List<BadMessage> cents;
        try (var sender = Executors.newSingleThreadExecutor()) {
            Future<?> sent = sender.submit(() -> send(requests, messages));
            cents = order(bad, sent::isDone);
            sent.get();
        }
        int healthy = cents.size();
        assertParked(Stream.concat(messages.stream(), cents.stream()).toList(), start);
        assertConfirmed(healthy);
        log.info(
                "{} requests refused and {} messages parked in {}, {} orders meanwhile, nine of ten confirmed within {} ms; seed {}",
                requests.size(),
                messages.size() + cents.size(),
                Duration.between(start, Instant.now()),
                healthy,
                most(),
                SEED);

        assertThat(books.rows()).as("rows, seed %s", SEED).isEqualTo(Books.after(rows, healthy));
        assertThat(switches()).as("switches of the provider").isEqualTo(switches);
        assertThat(processes()).as("processes").isEqualTo(processes);
        for (ServiceProcess service : system.services()) {
            assertThat(service.isReady()).as(service.name()).isTrue();
            assertThat(Files.readString(service.log()))
                    .as("log of " + service.name())
                    .doesNotContainPattern("[\\x00-\\x08\\x0B-\\x1F\\x7F]");
        }
    }

    /** As many requests as messages at a time, and the next ones when these are answered and confirmed. */
    private static Void send(List<BadRequest> requests, List<BadMessage> messages) throws Exception {
        try (var threads = Executors.newFixedThreadPool(AT_A_TIME);
                var connection = system.broker().administrator().newConnection("bad inputs");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            for (int from = 0; from < requests.size(); from += AT_A_TIME) {
                int to = Math.min(from + AT_A_TIME, requests.size());
                for (BadMessage message : messages.subList(from, to)) {
                    publish(channel, message);
                }
                var calls = requests.subList(from, to).stream()
                        .<Callable<Void>>map(request -> () -> assertRefused(request))
                        .toList();
                for (Future<Void> call : threads.invokeAll(calls)) {
                    call.get();
                }
                channel.waitForConfirmsOrDie(AT_MOST.toMillis());
            }
        }
        return null;
    }

    private static Void assertRefused(BadRequest bad) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + system.service(bad.service()).port() + bad.path()))
                .timeout(AT_MOST)
                .method(bad.method(), BodyPublishers.ofByteArray(bad.body()));
        bad.headers().forEach(request::header);
        HttpResponse<String> answer = HTTP.send(request.build(), BodyHandlers.ofString());
        String seen = "%s %s (%s) of seed %s: %s".formatted(bad.method(), bad.path(), bad.what(), SEED, answer.body());
        assertThat(answer.statusCode()).as(seen).isBetween(400, 499);
        assertThat(answer.headers().firstValue("Content-Type")).as(seen).contains("application/problem+json");
        JsonNode problem = JSON.readTree(answer.body());
        assertThat(problem.path("status").asInt()).as(seen).isEqualTo(answer.statusCode());
        assertThat(problem.path("code").asText()).as(seen).matches("[A-Z_]+");
        assertThat(answer.body())
                .as(seen)
                .doesNotContain("dev.warren", "com.fasterxml", "io.micronaut", "org.postgresql", "Exception");
        return null;
    }

    private static void publish(Channel channel, BadMessage bad) throws IOException {
        channel.basicPublish("", bad.queue(), true, bad.properties(), bad.body());
    }

    /**
     * Places healthy orders until the others are through.
     *
     * @return for each order the word that it was paid with a cent, which was published at once
     */
    private static List<BadMessage> order(BadMessages bad, BooleanSupplier through) throws Exception {
        var cents = new ArrayList<BadMessage>();
        try (var connection = system.broker().administrator().newConnection("cents");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            do {
                JsonNode order = system.edge("order-service")
                        .post("/orders", Orders.order(user, "TEA", 1, "1.00", "pm_card_visa"))
                        .expect(202);
                cents.add(bad.aCentFor(order));
                publish(channel, cents.getLast());
            } while (!Await.until(APART, through));
            channel.waitForConfirmsOrDie(AT_MOST.toMillis());
        }
        return cents;
    }

    /** What was injected is among the dead letters since then, all of it and nothing else. */
    private static void assertParked(List<BadMessage> messages, Instant start) {
        String letters = "from dead_letters where first_failed_at >= '%s'".formatted(start);
        for (String service : system.names()) {
            var injected = messages.stream()
                    .filter(message -> message.queue().equals(service + ".events"))
                    .toList();
            Await.until(AT_MOST, () -> books.number(service, "select count(*) " + letters) >= injected.size());
            var named = injected.stream()
                    .map(message -> message.properties().getMessageId())
                    .filter(id -> id != null)
                    .map(id -> id.replace('\0', '\uFFFD'))
                    .collect(Collectors.toSet());
            var parked = books.texts(service, "select message_id " + letters);
            assertThat(parked)
                    .as("parked by %s, seed %s", service, SEED)
                    .doesNotHaveDuplicates()
                    .containsAll(named)
                    .hasSize(injected.size());
            assertThat(books.texts(service, "select message_id::text from inbox"))
                    .as("handled by %s, seed %s", service, SEED)
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(named);
        }
    }

    private static void assertConfirmed(int healthy) {
        assertThat(Await.until(AT_MOST, () -> count("order-service", "orders where status = 'CONFIRMED'") >= healthy))
                .as("all %s healthy orders are confirmed", healthy)
                .isTrue();
        Await.until(AT_MOST, () -> count("notification-service", "notifications where status = 'SENT'") >= healthy);
    }

    /** The rows that are the healthy user's. */
    private static long count(String service, String rows) {
        return books.number(service, "select count(*) from %s and user_id = '%s'".formatted(rows, user));
    }

    private static long most() {
        return books.number("order-service", MOST.formatted(user));
    }

    private static JsonNode switches() throws IOException {
        return system.edge("payment-service").get("/simulated-provider").expect(200);
    }

    private static Map<String, Long> processes() {
        return system.services().stream().collect(Collectors.toMap(ServiceProcess::name, ServiceProcess::pid));
    }
}
