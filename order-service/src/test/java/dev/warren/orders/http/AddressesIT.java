package dev.warren.orders.http;

import static dev.warren.orders.Fixtures.TOTAL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.Address;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentHolds;
import dev.warren.events.PaymentId;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.local.Await;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.Somebody;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Who reads and corrects the address of an order in a secured shop, and what the warehouse's role sees. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AddressesIT {

    static final String HOME = """
            {"name":"Ada","line1":"1 Elm Street","city":"Berlin","country":"DE"}""";

    private static final String WORK = HOME.replace("1 Elm Street", "2 Oak Lane");
    private static final String TO_SHIP = "/orders?status=CONFIRMED&fulfilled=false";
    private static final String OPERATOR = TestTokens.operator();
    private static final String WAREHOUSE = TestTokens.warehouse();

    private final Map<UUID, Address> stored = new ConcurrentHashMap<>();
    private final Set<UserId> erased = ConcurrentHashMap.newKeySet();
    private final Set<UUID> refunded = ConcurrentHashMap.newKeySet();
    private final Set<PaymentHolds.Unassigned> unassigned = ConcurrentHashMap.newKeySet();

    @AutoClose
    private final RunningOrderService shop = RunningOrderService.start(0, Map.of());

    private final RunningService instance = shop.startService(RunningService.SECURED);
    private final TestClient client = instance.client();

    @AutoClose
    private final Somebody users = shop.somebodyKeepsAddresses(stored, it -> !erased.contains(it));

    @AutoClose
    private final Somebody payments = shop.somebodyAnswersHolds(asked -> new PaymentHolds.Found(
            asked.orderIds().stream().filter(refunded::contains).toList(),
            List.of(),
            List.copyOf(unassigned),
            List.of()));

    private UserId user;
    private String customer;

    @BeforeEach
    void chooseCustomer() {
        user = new UserId(UUID.randomUUID());
        customer = TestTokens.customer(user.toString());
        stored.clear();
    }

    @Test
    void only_the_owner_and_staff_read_and_correct_an_address_and_no_event_contains_it() {
        String order = place();
        String stranger = TestTokens.customer(UUID.randomUUID().toString());
        get(order + "/address", customer).problem(404, "NOT_FOUND");

        JsonNode changed = put(order, HOME, customer).json(202);
        assertThat(put(order, HOME, customer).json(202)).isEqualTo(changed);
        assertThat(changed.get("hasAddress").asBoolean()).isTrue();
        put(order, WORK, TestTokens.support()).json(202);
        put(order, HOME, stranger).problem(404, "NOT_FOUND");

        for (String token : List.of(customer, TestTokens.support(), OPERATOR)) {
            Answer address = get(order + "/address", token);
            assertThat(address.json(200)).hasToString(WORK);
            assertThat(address.header("Cache-Control")).isEqualTo("no-store");
        }
        get(order + "/address", stranger).problem(404, "NOT_FOUND");
        get(order + "/address", TestTokens.reader()).problem(403, "FORBIDDEN");
        assertThat(get(order, OPERATOR).text()).doesNotContain("Oak Lane");
        assertThat(List.of(shop.hearOf(id(order)), shop.hearOf(id(order)), shop.hearOf(id(order))))
                .noneMatch(it -> new String(it.getBody(), UTF_8).contains("Berlin"))
                .extracting(it -> it.getProperties().getType())
                .containsExactlyInAnyOrder("order.placed.v2", "order.address-changed.v1", "order.address-changed.v1");
    }

    @Test
    void a_bad_address_is_refused_without_being_stored_or_repeated() {
        String order = place();

        Map.of(
                        HOME.replace("DE", "FR"), "country",
                        HOME.replace("DE", "XX"), "country",
                        HOME.replace("DE", "ZZ"), "country",
                        HOME.replace("Elm ", "Elm\\n"), "line1",
                        HOME.replace("Elm ", "Elm".repeat(70)), "line1",
                        HOME.replace("line1", "street"), "street",
                        HOME.replace("\"Berlin\"", "null"), "city",
                        HOME.replace("Ada", " "), "name")
                .forEach((body, field) -> {
                    Answer refusal = put(order, body, customer);
                    assertThat(refusal.json(400).get("field").asText()).isEqualTo(field);
                    assertThat(refusal.text()).doesNotContain("Elm");
                });

        assertThat(stored).isEmpty();
        assertThat(get(order, customer).json(200).has("hasAddress")).isFalse();
    }

    @Test
    void an_address_is_final_once_the_order_is_shipped_or_cancelled() {
        String shipped = confirmed(HOME);
        String cancelled = confirmed(HOME);
        fulfill(shipped, OPERATOR).json(202);
        post(cancelled + "/cancel", OPERATOR).json(202);

        put(shipped, WORK, OPERATOR).problem(409, "CONFLICT");
        put(cancelled, WORK, OPERATOR).problem(409, "CONFLICT");
        // The retry of a correction that came before the shipment.
        put(shipped, HOME, customer).json(202);

        assertThat(stored.values()).extracting(Address::line1).containsExactly("1 Elm Street");
    }

    @Test
    void an_erased_address_is_gone_and_cannot_be_entered_again() {
        String order = place();
        put(order, HOME, customer).json(202);

        erased.add(user);
        stored.clear();

        get(order + "/address", OPERATOR).problem(410, "ADDRESS_ERASED");
        put(order, HOME, OPERATOR).problem(400, "INVALID_VALUE");
    }

    @Test
    void the_warehouse_lists_reads_and_ships_only_confirmed_orders() {
        String open = place();
        put(open, HOME, customer).json(202);
        String cancelled = confirmed(HOME);
        post(cancelled + "/cancel", OPERATOR).json(202);
        String order = confirmed(HOME);

        assertThat(get(TO_SHIP, WAREHOUSE).json(200).findValuesAsText("id"))
                .contains(id(order))
                .doesNotContain(id(open), id(cancelled));
        for (String list : List.of(
                "/orders?status=CONFIRMED",
                "/orders?fulfilled=false",
                TO_SHIP + "&q=64.40",
                TO_SHIP + "&userId=" + user,
                TO_SHIP + "&waiting=BANK")) {
            get(list, WAREHOUSE).problem(403, "FORBIDDEN");
        }
        for (String hidden : List.of(open, open + "/address", cancelled, cancelled + "/address")) {
            get(hidden, WAREHOUSE).problem(404, "NOT_FOUND");
        }
        assertThat(get(order + "/address", WAREHOUSE).json(200)).hasToString(HOME);
        assertThat(fulfill(order, WAREHOUSE).json(202).hasNonNull("fulfilledAt"))
                .isTrue();
        get(order + "/address", WAREHOUSE).problem(404, "NOT_FOUND");
        assertThat(get(order + "/events", OPERATOR).json(200).findValues("author"))
                .hasSize(2);
        assertThat(get(order + "/events", customer).json(200).findValues("author"))
                .isEmpty();
    }

    @Test
    void a_customer_cannot_move_an_order_of_the_backend_to_another_region_or_postal_code() {
        String portland = HOME.replace("}", ",\"region\":\"OR\",\"postalCode\":\"97201\"}");
        String order = confirmed(portland);

        for (String moved : List.of(portland.replace("OR", "NY"), portland.replace("97201", "10001"), HOME)) {
            put(order, moved, customer).problem(403, "FORBIDDEN");
        }
        assertThat(stored).hasSize(1);
        put(order, portland.replace("Elm", "Oak"), customer).json(202);
        put(order, portland.replace("OR", "NY"), TestTokens.support()).json(202);
    }

    @Test
    void only_an_operator_asks_for_more_than_the_short_form_does() {
        String order = confirmed(HOME);
        String support = "Bearer " + TestTokens.support();

        client.post(order + "/cancel", "{\"refundShipped\":true}", "Authorization", support)
                .problem(403, "FORBIDDEN");
        client.post(
                        order + "/fulfill",
                        "{\"despiteHold\":\"REFUNDED\",\"expectedVersion\":4}",
                        "Authorization",
                        "Bearer " + WAREHOUSE)
                .problem(403, "FORBIDDEN");
    }

    @Test
    void an_order_prevents_its_customers_erasure_while_it_can_ship_to_an_address() {
        String toShip = confirmed(HOME);
        refunded.add(UUID.fromString(id(confirmed(HOME))));
        fulfill(confirmed(HOME), OPERATOR).json(202);
        confirm(place());

        assertThat(unfinishedOrders()).containsExactly(UUID.fromString(id(toShip)));

        unassigned.add(new PaymentHolds.Unassigned(UUID.fromString(id(toShip)), Money.parse("EUR 64.40")));
        fulfill(toShip, OPERATOR).problem(409, "SHIPPING_HOLD");
        assertThat(unfinishedOrders()).as("an operator can still ship it").hasSize(1);
        unassigned.clear();

        fulfill(toShip, OPERATOR).json(202);
        assertThat(unfinishedOrders()).isEmpty();
    }

    private List<UUID> unfinishedOrders() {
        return instance.bean(Requests.class)
                .ask(EventContract.request(Catalogue.OPEN_ORDERS), new UserLookup(user), Await.LIMIT)
                .join()
                .ids();
    }

    /** Returns the path of a new order for Germany, which has no address. */
    private String place() {
        String body = "{\"deliveryCountry\":\"DE\","
                + Bodies.anOrder().replace(Bodies.USER, user.toString()).substring(1);
        return "/orders/"
                + client.post("/orders", body, "Authorization", "Bearer " + OPERATOR)
                        .id();
    }

    private String confirmed(String address) {
        String order = place();
        put(order, address, OPERATOR).json(202);
        confirm(order);
        return order;
    }

    private void confirm(String order) {
        OrderId id = OrderId.parse(id(order));
        shop.publish(new CreditReserved(id, user, TOTAL));
        awaitStatus(order, "CREDIT_RESERVED");
        shop.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), id, user, TOTAL, "capture-1"));
        awaitStatus(order, "CONFIRMED");
    }

    private void awaitStatus(String order, String status) {
        await().until(() -> get(order, OPERATOR).json(200).get("status").asText(), status::equals);
    }

    private static String id(String order) {
        return order.substring("/orders/".length());
    }

    private Answer get(String path, String token) {
        return client.get(path, "Authorization", "Bearer " + token);
    }

    private Answer post(String path, String token) {
        return client.post(path, "", "Authorization", "Bearer " + token);
    }

    private Answer fulfill(String order, String token) {
        String tag = get(order, token).header("ETag");
        return client.post(order + "/fulfill", "", "Authorization", "Bearer " + token, "If-Match", tag);
    }

    private Answer put(String order, String address, String token) {
        return client.send("PUT", order + "/address", address, "Authorization", "Bearer " + token);
    }
}
