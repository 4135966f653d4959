package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.local.internal.system.Command;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.admin.SettingsCommand;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.WarmShop;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Starts this version on the data of each released format: the folder {@code .warren} of a system whose services were
 * killed with orders in progress, and the messages that were in its queues.
 *
 * <p>A folder also holds the expected responses. {@code ./warren up} opens only the latest format, or every format with
 * {@code -Dwarren.long=true}.
 */
@NeedsNoSystem
@Order(NeedsNoSystem.LATE)
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class ReleasedDataIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The data gets older every day, and the test must not depend on that. */
    private static final Map<String, String> KEEP_KEYS =
            Map.of("ORDERS_IDEMPOTENCY_RETENTION", "3650d", "USERS_IDEMPOTENCY_RETENTION", "3650d");

    /** What an operator must find of the money that format 16 did not send, by the order's reference. */
    private static final Map<String, List<String>> OWED = Map.of(
            "failed", List.of("REFUND_FAILED", "EARLIER_REFUND"),
            "withdrawn", List.of("REFUND_WITHDRAWN"),
            "offset", List.of("EARLIER_RELEASE"),
            "inquiry", List.of("DISPUTE"));

    private static WarmShop shop;

    @RegisterExtension
    final ScratchProject project = new ScratchProject();

    private Edge orders;

    private static List<Path> formats() {
        Path released = Path.of("src/test/resources/released");
        return List.of(released.toFile().list()).stream()
                .sorted(Comparator.comparingInt(Integer::parseInt))
                .map(released::resolve)
                .toList();
    }

    static List<Path> formatsForUp() {
        return Boolean.getBoolean("warren.long") ? formats() : List.of(formats().getLast());
    }

    static List<Path> olderFormats() {
        return formats().subList(0, formats().size() - 1);
    }

    @AfterAll
    static void close_the_shop() {
        if (shop != null) {
            shop.close();
        }
    }

    @ParameterizedTest
    @MethodSource("formatsForUp")
    void everything_stored_is_there_and_open_orders_are_confirmed(Path format) throws Exception {
        unpack(format);

        // The rest of the test has no tokens and no fake Stripe server, so it fails if one of the options has stayed.
        assertThat(project.attempt("up", "--secure", "--stripe"))
                .contains("UPGRADE_REFUSED", "ORDERS_BACKEND_ONLY=false")
                .doesNotContain("ORDERS_CHARGES_HAVE_RATES", "broker");
        project.warren(KEEP_KEYS, "up");
        orders = new Edge(URI.create("http://127.0.0.1:8080"));
        JsonNode management = JSON.readTree(project.warren("status", "--json")).at("/broker/management");
        var broker = new ManagementApi(
                URI.create(management.get("url").asText()),
                management.get("user").asText(),
                management.get("password").asText());
        restoreQueues(format, broker, "warren");

        assertContinued(format, () -> project.warren("settings", "list"));
    }

    @ParameterizedTest
    @MethodSource("olderFormats")
    void the_same_holds_for_an_older_format(Path format) throws Exception {
        unpack(format);
        if (shop == null) {
            shop = new WarmShop();
        }
        var home = new Home(project.folder());
        String vhost = "format-" + format.getFileName();
        try (AutoCloseable services = shop::stop) {
            orders = shop.start(home, vhost, KEEP_KEYS);
            restoreQueues(format, shop.broker(), vhost);

            assertContinued(format, () -> listSettings(home));
        }
        // Both up and down begin by reading this.
        assertThat(PreviousStart.load(home)).isNotNull();
    }

    private static String listSettings(Home home) {
        var output = new StringWriter();
        var command = new CommandLine(new SettingsCommand()).setOut(new PrintWriter(output));
        assertThat(command.execute("list", "--file", home.settings().toString()))
                .isZero();
        return output.toString();
    }

    private void unpack(Path format) {
        var unpacked = Command.of("tar", "-C", project.folder().toString(), "-xJf", format + "/dot-warren.tar.xz")
                .run();
        assertThat(unpacked.succeeded()).as(unpacked.tail()).isTrue();
    }

    private void assertContinued(Path format, Callable<String> listedSettings) throws Exception {
        JsonNode expected = JSON.readTree(format.resolve("expected.json").toFile());
        assertThat(expected.get("wait for the provider, then end as CONFIRMED"))
                .isNotEmpty()
                .allSatisfy(id -> awaitConfirmed(id.asText()));
        assertThat(expected.get("ended").properties())
                .isNotEmpty()
                .allSatisfy(order -> assertContains(
                        orders.read("/orders/" + order.getKey()), withRealReason(order.getValue(), format)));
        orders.get("/users/" + expected.at("/users/ada").asText()).expect(200);
        orders.get("/users/" + expected.at("/users/erased").asText()).expect(410);
        assertThat(placeAgain(expected.at("/users/ada").asText()))
                .isEqualTo(expected.at("/idempotency keys that still answer the same/released-order"));
        assertThat(orders.read("/dead-letters").get("items"))
                .hasSize(expected.at("/dead letters/order-service").asInt());
        for (JsonNode request : expected.path("answers that still hold all this")) {
            assertContains(orders.read(request.get("path").asText()), request.get("answer"));
        }
        for (JsonNode request : expected.path("further answers")) {
            assertContains(orders.read(request.get("path").asText()), request.get("answer"));
        }
        for (JsonNode request : expected.path("requests that return their first result")) {
            assertThat(repeat(request).expect(202).get("id")).as("%s", request).isEqualTo(request.get("id"));
        }
        for (var order :
                expected.path("orders with refunds, returns or shipments").properties()) {
            assertNothingHasMoved(order.getKey(), order.getValue());
        }
        assertExportIsUnchanged(expected.path("export"));
        for (var setting : expected.path("live settings").properties()) {
            assertThat(listedSettings.call().lines())
                    .anyMatch(line -> line.contains(setting.getKey())
                            && line.contains(setting.getValue().asText()));
        }
        assertRefundIsRepeated(expected.at("/answers that still hold all this/payment-service"));
        assertCreditIsReleasedOnce(expected);
    }

    private Edge.Answer repeat(JsonNode request) throws IOException {
        String path = request.get("path").asText();
        if (request.get("method").asText().equals("PUT")) {
            return orders.put(path, request.get("body"));
        }
        return request.has("body")
                ? orders.post(
                        path,
                        request.get("body"),
                        Map.of("Idempotency-Key", request.get("key").asText()))
                : orders.post(path);
    }

    /** Some of these payments have a refund that the release withdrew, held back or settled with a chargeback. */
    private void assertNothingHasMoved(String order, JsonNode released) {
        assertContains(orders.read("/orders/" + order), released.get("order"));
        JsonNode payment = orders.read("/payments?orderId=" + order).at("/items/0");
        assertContains(payment.get("refunds"), released.get("refunds"));
        String reference = released.at("/order/reference").asText();
        assertThat(payment.get("owed").findValuesAsText("cause"))
                .as(reference)
                .isEqualTo(OWED.getOrDefault(reference, List.of()));
        if (OWED.containsKey(reference)) {
            await().untilAsserted(() -> assertThat(
                            orders.read("/payments?needsSomebody=true").findValuesAsText("orderId"))
                    .contains(order));
        }
    }

    /** On the day of the recording, the file also has the sales of the orders that were in progress. */
    private void assertExportIsUnchanged(JsonNode export) {
        if (!export.isMissingNode()) {
            List<String> released =
                    export.get("lines").valueStream().map(JsonNode::asText).toList();
            await().ignoreException(IOException.class)
                    .untilAsserted(
                            () -> assertThat(orders.text(export.get("path").asText())
                                            .lines()
                                            .filter(line -> !line.matches("sale,.*,1\\.00")))
                                    .containsExactlyElementsOf(released));
        }
    }

    /** {@code BY_CUSTOMER} also stood for the approval deadline, and for staff, which is recorded since format 8. */
    private static JsonNode withRealReason(JsonNode order, Path format) {
        if (!order.path("reason").asText().equals("BY_CUSTOMER")
                || Integer.parseInt(format.getFileName().toString()) < 8) {
            return order;
        }
        ObjectNode copy = order.deepCopy();
        return copy.put("reason", order.has("refusalCode") ? "APPROVAL_TIMEOUT" : "BY_STAFF");
    }

    /** Format 1 had no partial refunds. */
    private void assertRefundIsRepeated(JsonNode payment) throws IOException {
        if (!payment.isMissingNode()) {
            JsonNode repeated = orders.post(
                            payment.get("path").asText() + "/refunds",
                            Map.of("amount", payment.at("/answer/refunds/0/amount")),
                            Map.of("Idempotency-Key", "released-refund"))
                    .expect(202);
            assertContains(repeated.get("refunds"), payment.at("/answer/refunds"));
        }
    }

    private void assertCreditIsReleasedOnce(JsonNode expected) throws IOException {
        String user = "/users/" + expected.at("/users/ada").asText();
        String paid = "/orders/"
                + expected.at("/idempotency keys that still answer the same/released-order")
                        .asText();
        await().untilAsserted(() -> assertThat(reserved(user)).isEqualTo("0.00"));

        orders.post(paid + "/cancel").expect(202);

        await().until(() -> orders.read(paid).get("settled").asBoolean());
        assertThat(reserved(user)).isEqualTo("0.00");
    }

    private String reserved(String user) {
        return orders.read(user).at("/credit/reserved/amount").asText();
    }

    private static void restoreQueues(Path format, ManagementApi broker, String vhost) throws IOException {
        JsonNode queues = JSON.readTree(format.resolve("queues.json").toFile());
        for (var queue : queues.properties()) {
            for (JsonNode stored : queue.getValue()) {
                ObjectNode message = ((ObjectNode) stored).put("routing_key", queue.getKey());
                message.withObject("/properties/headers").remove("x-delivery-count");
                assertThat(broker.post("exchanges/" + vhost + "/amq.default/publish", message)
                                .path("routed")
                                .asBoolean())
                        .as("routed to %s", queue.getKey())
                        .isTrue();
            }
        }
    }

    private void awaitConfirmed(String order) {
        await().atMost(Duration.ofMinutes(3)).ignoreExceptions().untilAsserted(() -> {
            retryUnresolvedPayments(order);
            JsonNode found = orders.read("/orders/" + order);
            assertThat(found.get("status").asText()).as(order).isEqualTo("CONFIRMED");
            assertThat(found.get("settled").asBoolean()).as(order).isTrue();
        });
    }

    /** A payment so old that the provider may have forgotten its idempotency key waits for an operator. */
    private void retryUnresolvedPayments(String order) throws IOException {
        for (JsonNode payment : orders.read("/payments?orderId=" + order).get("items")) {
            if (payment.get("status").asText().equals("UNRESOLVED")) {
                orders.post("/payments/" + payment.get("id").asText() + "/retry");
            }
        }
    }

    private JsonNode placeAgain(String user) throws IOException {
        JsonNode order = JSON.readTree("""
                {"userId": "%s", "paymentMethod": "pm_card_visa",
                 "items": [{"sku": "BOOK-1", "quantity": 2, "unitPrice": {"amount": "12.50", "currency": "EUR"}}]}
                """.formatted(user));
        return orders.post("/orders", order, Map.of("Idempotency-Key", "released-order"))
                .body()
                .path("id");
    }

    /** A response may have gained fields, but it has lost none. */
    private static void assertContains(JsonNode actual, JsonNode released) {
        if (released.isObject()) {
            released.properties().forEach(field -> assertContains(actual.path(field.getKey()), field.getValue()));
        } else if (released.isArray()) {
            assertThat(actual.size()).as("the size of %s", actual).isEqualTo(released.size());
            for (int i = 0; i < released.size(); i++) {
                assertContains(actual.get(i), released.get(i));
            }
        } else {
            assertThat(actual.toString()).isEqualTo(released.toString());
        }
    }
}
