package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.console.internal.Console;
import dev.warren.console.internal.ShopSecret;
import dev.warren.console.internal.SpanSource;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Redrive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleApiIT {

    @Event("parcel.sent.v1")
    record ParcelSent(int number) {}

    private static Bakery bakery;
    private static ConsoleServer server;
    private static Client local;

    @BeforeAll
    static void start() throws Exception {
        bakery = new Bakery();
        server = WarrenConsole.of(bakery.warren).listen(0);
        local = Client.of(server.uri().getPort());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        bakery.close();
    }

    @Test
    void without_a_user_only_direct_local_requests_are_answered() throws IOException {
        LocalAccess.assertOnlyDirectLocalRequestsAreAnswered(local.port(), "/api/overview");

        assertThat(local.with("Host", "rebound.example").get("/").status()).isEqualTo(403);
    }

    @Test
    void in_a_secured_shop_a_local_request_reads_only_what_the_shop_has_signed(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("secret"), "the shop's secret\n")
                .toString();
        var secret = new ShopSecret(file);
        var variables = Map.of("MICRONAUT_SECURITY_ENABLED", "true", "EDGE_SECURITY_SECRET_FILE", file);
        var signing = Console.of(() -> bakery.warren, SpanSource.recent(), variables)
                .roles("READER", "WRITER")
                .readOnly(false);
        var closed = Console.of(() -> bakery.warren, null, Map.of("MICRONAUT_SECURITY_ENABLED", "true"));
        try (var secured = new ConsoleServer(signing.localHandler(), 0);
                var withoutSecret = new ConsoleServer(closed.localHandler(), 0)) {
            Client client = Client.of(secured.uri().getPort());
            Client signed = client.with("X-Warren-Signature", secret.sign("console:search?q=1"));
            String pause = "handlers/pause?name=oven";
            String spans = "/api/spans?trace=%s&signature=" + secret.sign("spans:a1");

            assertThat(signed.get("/api/search?q=1").status()).isEqualTo(200);
            assertThat(client.get(spans.formatted("a1")).status()).isEqualTo(200);
            assertThat(List.of(
                            client.get("/"),
                            client.get("/api/dead-letters"),
                            client.get(spans.formatted("b2")),
                            signed.get("/api/search?q=2"),
                            client.with("X-Warren-Signature", secret.sign("console:" + pause))
                                    .changing()
                                    .post("/api/" + pause, ""),
                            Client.of(withoutSecret.uri().getPort()).get("/api/overview")))
                    .allSatisfy(it -> assertThat(it.body()).contains("LOGIN_REQUIRED"));
        }
    }

    @Test
    void a_refused_change_has_no_effect_and_no_audit_row() throws Exception {
        String pause = "/api/handlers/pause?name=oven";
        try (var readOnly = WarrenConsole.of(bakery.warren).readOnly(true).listen(0)) {
            assertThat(Client.of(readOnly.uri().getPort())
                            .changing()
                            .post(pause, "")
                            .body())
                    .contains("READ_ONLY");
        }
        assertThat(local.post(pause, "").body()).contains("CROSS_SITE");
        assertThat(local.changing()
                        .with("Sec-Fetch-Site", "cross-site")
                        .post(pause, "")
                        .body())
                .contains("CROSS_SITE");
        assertThat(local.changing().with("Origin", "null").post(pause, "").body())
                .contains("CROSS_SITE");
        assertThat(local.get(pause).status()).isEqualTo(404);

        assertThat(local.get("/api/overview").json().at("/health/handlers/oven").asText())
                .isEqualTo("up");
        assertThat(bakery.texts("select action from warren_console_audit where target like 'handler%'"))
                .isEmpty();
    }

    @Test
    void the_page_may_load_only_its_own_files() throws IOException {
        assertThat(local.get("/").head()).contains("default-src 'none'; script-src 'self'", "frame-ancestors 'none'");
        assertThat(local.get("/../Api.class").status()).isEqualTo(404);
        assertThat(local.get("/%2e%2e/page/api.js").status()).isEqualTo(404);
    }

    @Test
    void dead_letters_that_differ_only_in_ids_are_one_group_and_all_lists_are_paged() throws Exception {
        for (String flour : List.of("rye", "spelt", "rye", "barley", "rye")) {
            bakery.order(flour);
        }
        await().until(() -> bakery.warren.deadLetters().parked() == 5);

        List<JsonNode> groups = all("/api/dead-letters/groups?limit=1");
        assertThat(groups).extracting(it -> it.get("count").asInt()).containsExactlyInAnyOrder(3, 1, 1);
        JsonNode rye = groups.stream()
                .filter(it -> it.get("count").asInt() == 3)
                .findFirst()
                .orElseThrow();
        assertThat(all("/api/dead-letters?limit=2&group=" + rye.get("key").asText()))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(it -> it.get("reason").asText().contains("no rye"));
        assertThat(local.get("/api/dead-letters?limit=1&group=" + rye.get("key").asText())
                        .json()
                        .get("count"))
                .hasToString("3");
        assertThat(all("/api/dead-letters?limit=2&status=PARKED")).hasSize(5).doesNotHaveDuplicates();
    }

    @Test
    void a_message_of_a_paused_handler_counts_once_although_a_crash_has_left_two_copies() throws Exception {
        String copies = "from outbox where position('warren-postponed' in properties) > 0";
        bakery.warren.pause("loaf.counted.v1");
        try {
            bakery.publish(new Bakery.LoafCounted(UUID.randomUUID(), true));
            await().until(() -> !bakery.texts("""
                            insert into outbox select gen_random_uuid(), exchange, routing_key, properties, body,
                                said_at + interval '1 minute', claimed_at + interval '1 minute'
                            %s limit 1 returning id""".formatted(copies)).isEmpty());

            assertThat(local.get("/api/overview").json().at("/postponed/bakery.events/loaf.counted.v1"))
                    .hasToString("1");
        } finally {
            bakery.texts("delete " + copies + " returning id");
            bakery.warren.resume("loaf.counted.v1");
        }
    }

    /** A forecast skips a non-transactional handler, so none of its failures is predicted. */
    @Test
    @SuppressWarnings("try") // the pool is only closed
    void a_group_is_redriven_at_the_configured_rate_until_ten_unpredicted_failures() throws Exception {
        var calls = new AtomicInteger();
        DataSource database = TestDatabase.fresh().pool();
        try (var pool = (AutoCloseable) database;
                var warren = Warren.service("courier")
                        .database(database)
                        .broker(bakery.vhost.amqpUri().toString())
                        .set("messaging.dead-letters.redrive-rate", 12)
                        .publishes(ParcelSent.class)
                        .handler(
                                "van",
                                ParcelSent.class,
                                h -> h.retries(Retries.NONE).nonTransactional((parcel, message) -> {
                                    // After 30 deliveries and the canary, one of the next ten succeeds.
                                    if (calls.incrementAndGet() != 32) {
                                        throw new IllegalStateException("the van has broken down");
                                    }
                                }))
                        .start()) {
            warren.awaitBroker(Await.LIMIT);
            Sql.transact(database, transaction -> {
                for (int number = 0; number < 30; number++) {
                    warren.publish(transaction, new ParcelSent(number));
                }
                return transaction;
            });
            await().until(() -> warren.deadLetters().parked() == 30);

            try (var console = WarrenConsole.of(warren).listen(0)) {
                Client operator = Client.of(console.uri().getPort()).changing();
                assertThat(operator.get("/api/overview")
                                .json()
                                .at("/handlers/0/failures")
                                .asInt())
                        .as("failures from before the console was mounted")
                        .isEqualTo(30);
                assertThatTheRedriveStopsEarly(warren, operator);
            }
        }
    }

    private static void assertThatTheRedriveStopsEarly(Warren warren, Client operator) throws IOException {
        JsonNode group = operator.get("/api/dead-letters/groups").json().at("/items/0/key");

        JsonNode started = operator.post("/api/dead-letters/redrive?group=" + group.asText(), "")
                .json();

        UUID id = UUID.fromString(started.get("id").asText());
        Redrive ended =
                await().until(() -> warren.deadLetters().findRedrive(id), it -> it.status() != Redrive.Status.RUNNING);
        assertThat(ended.outcome()).contains("too many messages failed", "the van has broken down");
        assertThat(ended.sent()).as("the canary, ten, and one second's worth").isEqualTo(1 + 10 + 12);
        assertThat(ended.handled()).isEqualTo(1);
        await().until(() -> warren.deadLetters().parked() == 29);
    }

    @Test
    void delayed_events_and_waiting_sagas_are_paged() throws Exception {
        var reminders = List.of(bakery.remindTomorrow(), bakery.remindTomorrow(), bakery.remindTomorrow());
        var cakes = List.of(bakery.startCake("one"), bakery.startCake("two"), bakery.startCake("three"));

        assertThat(all("/api/scheduled?limit=2"))
                .extracting(it -> UUID.fromString(it.get("id").asText()))
                .containsExactlyInAnyOrderElementsOf(reminders);
        await().untilAsserted(() -> assertThat(all("/api/sagas/waiting?saga=cake&status=RUNNING&step=bake&limit=2"))
                .extracting(it -> UUID.fromString(it.get("key").asText()))
                .containsExactlyInAnyOrderElementsOf(cakes));
    }

    @Test
    void a_recurring_event_cannot_be_cancelled() throws Exception {
        JsonNode next = await().until(() -> all("/api/scheduled?kind=RECURRING"), it -> !it.isEmpty())
                .getFirst();

        assertThat(next.get("name").asText()).isEqualTo("daily-reminder");
        assertThat(local.changing()
                        .post(
                                "/api/scheduled/%s/cancel"
                                        .formatted(next.get("id").asText()),
                                "")
                        .status())
                .isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | dead-letters?limit=201                  |    | 400 | limit must be 1..200 but was 201
            GET  | dead-letters?status=LOST                |    | 400 | but was LOST
            GET  | dead-letters?reason=%00                 |    | 400 | NUL
            GET  | dead-letters/groups?cursor=x            |    | 400 | a whole number
            GET  | scheduled?cursor=x                      |    | 400 | nextCursor
            GET  | sagas/instance?saga=pie&key=1           |    | 404 | the sagas are [cake]
            POST | sagas/cancel?saga=cake&key=1&reason=why | {} | 404 | no instance
            POST | handlers/pause?name=mill                | {} | 404 | no handler mill
            POST | handlers/pause                          | [] | 400 | JSON object
            POST | dead-letters/redrive?force=yes          | {} | 400 | true or false
            POST | dead-letters/discard?reason=all         | {} | 400 | group is required
            POST | dead-letters/redrive?id=1               | {} | 400 | has no parameter id
            POST | dead-letters/redrive                    | {"handler": "oven"} | 400 | has no parameter handler
            POST | dead-letters/redrive?type=a&type=b      | {} | 400 | more than one value
            POST | dead-letters/redrive?group=1&type=a     | {} | 400 | cannot be combined
            POST | dead-letters/redrive?status=DISCARDED   | {} | 400 | status must be PARKED
            POST | dead-letters/redrive?selection=all      | {} | 400 | the token of a selection
            POST | handlers/pause?name=oven&scope=all      | {} | 400 | scope must be service or instance
            GET  | overview?verbose                        |    | 400 | It takes none
            GET  | search                                  |    | 400 | q is required
            POST | held/0198c0de-0000-7000-8000-000000000001/skip | {} | 404 | No event is waiting
            POST | period/recover?from=yesterday           | {} | 400 | from must be a time such as
            POST | period/recover?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z | {} | 400 | must not be after
            POST | period/recover?from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z&types=a.b.v1,c.d.v1 | {} | 400 | but were [a.b.v1, c.d.v1]
            POST | restore/plan                            | {} | 400 | snapshot is required
            POST | restore/recover?snapshot=2026-01-01T00:00:00Z | {} | 200 | there is nothing to recover
            GET  | gap                                     |    | 404 | No gap is open
            POST | gap/0198c0de-0000-7000-8000-000000000001/recover | {} | 409 | closed or has grown
            """)
    void bad_input_is_explained(String method, String path, String body, int status, String detail) throws IOException {
        var response = method.equals("GET")
                ? local.get("/api/" + path)
                : local.changing().post("/api/" + path, body);

        assertThat(response.body()).contains(detail);
        assertThat(response.status()).isEqualTo(status);
    }

    @Test
    void a_port_that_is_in_use_is_named() {
        assertThatThrownBy(() -> WarrenConsole.of(bakery.warren).listen(local.port()))
                .hasMessageContaining("port " + local.port());
    }

    private static List<JsonNode> all(String path) throws IOException {
        var items = new ArrayList<JsonNode>();
        for (String cursor = ""; cursor != null; ) {
            var response = local.get(path + cursor);
            assertThat(response.status()).as(response.body()).isEqualTo(200);
            JsonNode page = response.json();
            page.get("items").forEach(items::add);
            cursor = page.hasNonNull("nextCursor")
                    ? "&cursor=" + page.get("nextCursor").asText().replace(' ', '+')
                    : null;
        }
        return items;
    }
}
