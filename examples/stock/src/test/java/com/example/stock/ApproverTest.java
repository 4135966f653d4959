package com.example.stock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.stock.Events.ApprovalRequested;
import com.example.stock.Events.ArticleUnits;
import com.example.stock.Events.Item;
import com.example.stock.Events.ItemsReturned;
import com.example.stock.Events.OrderCancelled;
import com.example.stock.Events.OrderFulfilled;
import com.example.stock.Events.OrderShipped;
import com.example.stock.Events.Units;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.messaging.MessageMetadata;
import io.micronaut.transaction.TransactionOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fixture has the consumed events of an order for one pot and three units of tea, in two items. */
@WithBrokerAndDatabase
class ApproverTest {

    private static final MessageMetadata NO_HEADERS =
            new MessageMetadata(UUID.randomUUID(), "order.cancelled.v1", null, 1, null, Map.of());

    private static TestVhost broker;
    private static Instance service;

    private String tea;
    private String pot;

    @BeforeAll
    static void start(TestDatabase database, TestVhost vhost) {
        broker = vhost;
        service = Instance.start(database, broker, Map.of());
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @BeforeEach
    void addArticles() {
        tea = "tea-" + UUID.randomUUID();
        pot = "pot-" + UUID.randomUUID();
        service.set(tea, 5).json(200);
        service.set(pot, 5).json(200);
    }

    @ParameterizedTest
    @CsvSource({
        "resent-and-declined,         5 of 5 available",
        "resent-and-timed-out,        5 of 5 available",
        "confirmed-and-cancelled,     5 of 5 available",
        "free-and-cancelled,          5 of 5 available",
        "shipped-and-cancelled,       2 of 2 available",
        "free-shipped-and-cancelled,  2 of 2 available"
    })
    void the_units_add_up_in_every_order_of_events(String fixture, String units) throws Exception {
        for (List<FlowEvent> permutation : permutations(read(fixture)).toList()) {
            addArticles();
            List<FlowEvent> events = asNewOrder(permutation);
            var expected = new ArrayList<String>();
            boolean cancelled = false;
            for (FlowEvent event : events) {
                cancelled |= event.type().contains("cancelled");
                if (event.isA("order.approval-requested")) {
                    expected.add(cancelled ? "cancelled" : "granted");
                }
            }
            String order =
                    "Sequences " + events.stream().map(FlowEvent::sequence).toList();

            assertEquals(expected, replay(events), order);
            assertEquals(units, service.units(tea), order);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "shipped-in-parts,                   2 of 2 available,  4 of 4 available,  SHIPPED",
        "partly-shipped-and-cancelled,       3 of 3 available,  5 of 5 available,  SHIPPED",
        "line-cancelled-and-partly-shipped,  3 of 4 available,  4 of 5 available,  RESERVED",
        "fulfilled-and-restocked,            5 of 5 available,  5 of 5 available,  RELEASED",
        "returned-twice,                     3 of 3 available,  4 of 4 available,  SHIPPED"
    })
    void shipments_and_returns_add_up_in_every_order_of_events(String fixture, String teas, String pots, String state)
            throws Exception {
        for (List<FlowEvent> permutation : permutations(read(fixture)).toList()) {
            addArticles();
            List<FlowEvent> events = asNewOrder(permutation);
            String order =
                    "Sequences " + events.stream().map(FlowEvent::sequence).toList();

            replay(events);

            assertEquals(List.of(teas, pots), List.of(service.units(tea), service.units(pot)), order);
            assertTrue(service.http()
                    .get("/reservations?state=" + state)
                    .text()
                    .contains(events.getFirst().order()));
        }
    }

    @ParameterizedTest
    @CsvSource({"RELEASED, 4 of 4 available", "SHIPPED, 2 of 2 available"})
    void a_correction_moves_only_the_open_units_and_the_next_shipment_counts_none_twice(String state, String units)
            throws Exception {
        List<FlowEvent> events = asNewOrder(read("shipped-in-parts"));
        replay(events.subList(0, 2));
        assertEquals("2 of 4 available", service.units(tea));

        assertEquals(204, service.correct(events.getFirst().order(), state));
        assertEquals(units, service.units(tea));

        replay(events.subList(2, 4));
        assertEquals("2 of 2 available", service.units(tea));
    }

    /** Each order has six teas. Its events arrive shuffled among those of the others, and some arrive twice. */
    @Test
    void random_shipments_returns_and_cancellations_add_up() throws Exception {
        var random = new Random(Long.getLong("warren.seed", 1));
        Approver approver = service.beans().getBean(Approver.class);
        var events = new ArrayList<Listener>();
        int onHand = 1_000;
        int reserved = 0;
        service.set(tea, onHand);
        for (int i = 0; i < 40; i++) {
            ArticleUnits end = addRandomOrder(approver, random, events);
            onHand -= end.removed();
            reserved += end.open();
        }
        List.copyOf(events).stream().filter(it -> random.nextInt(4) == 0).forEach(events::add);
        Collections.shuffle(events, random);

        runConcurrently(events);

        assertEquals((onHand - reserved) + " of " + onHand + " available", service.units(tea));
    }

    /** Returns where the order's units are after its last event. */
    private ArticleUnits addRandomOrder(Approver approver, Random random, List<Listener> events) {
        UUID id = UUID.randomUUID();
        int open = 6;
        int atCustomer = 0;
        int removed = 0;
        int revision = 0;
        events.add(() -> approver.request(new ApprovalRequested(id, List.of(new Item(tea, 6)))));
        for (int steps = random.nextInt(1, 7); steps > 0 && open + atCustomer > 0; steps--) {
            boolean isOfOpenUnits = atCustomer == 0 || (open > 0 && random.nextBoolean());
            boolean ships = isOfOpenUnits && (revision == 0 || random.nextBoolean());
            int quantity = 1 + random.nextInt(isOfOpenUnits ? open : atCustomer);
            open -= isOfOpenUnits ? quantity : 0;
            atCustomer += ships ? quantity : isOfOpenUnits ? 0 : -quantity;
            boolean restocks = !ships && random.nextBoolean();
            removed += (isOfOpenUnits ? quantity : 0) - (restocks ? quantity : 0);
            boolean fulfills = isOfOpenUnits && open == 0;
            revision += fulfills ? 2 : 1;
            var units = new Units(revision, List.of(new ArticleUnits(tea, open, removed)));
            events.add(() -> approver.count(ships ? new OrderShipped(id, units) : new ItemsReturned(id, units)));
            if (fulfills) {
                events.add(() -> approver.ship(new OrderFulfilled(id, units)));
            }
        }
        if (random.nextBoolean()) {
            return new ArticleUnits(tea, open, removed);
        }
        var end = new ArticleUnits(tea, 0, removed);
        var units = new Units(revision + 1, List.of(end));
        events.add(() -> approver.cancel(new OrderCancelled(id, true, units), NO_HEADERS));
        return end;
    }

    @Test
    void an_untracked_article_is_always_available_until_its_units_are_set() throws Exception {
        service.set(tea, 1).json(200);
        assertFalse(service.untrack(tea).json(200).get("tracked").asBoolean());
        assertEquals(0, service.untrack("new-" + tea).json(200).get("onHand").asInt());

        assertEquals(List.of("granted"), replay(asNewOrder(read("returned-twice"))));
        assertEquals("1 of 1 available", service.units(tea));
        assertEquals("4 of 4 available", service.units(pot));
        assertEquals(409, service.deliver(tea, "note-1", 1));

        assertTrue(service.set(tea, 2).json(200).get("tracked").asBoolean());
        assertEquals(List.of("out-of-stock"), replay(newRequest()));
    }

    @Test
    void a_refusal_names_the_first_article_that_is_unknown_or_short_also_when_it_is_repeated() throws Exception {
        service.set(pot, 0);
        List<FlowEvent> request = newRequest();
        assertEquals(pot, refusedSku(request).textValue());

        service.set(tea, 0);
        assertEquals(pot, refusedSku(request).textValue());
        assertEquals(tea, refusedSku(newRequest()).textValue());

        pot = "unknown";
        assertEquals("unknown", refusedSku(newRequest()).textValue());
        assertTrue(refusedSku(asNewOrder(read("confirmed-and-cancelled")).reversed())
                .isMissingNode());
    }

    private static JsonNode refusedSku(List<FlowEvent> events) throws InterruptedException {
        var answers = new Flow("order", events)
                .replay("stock", broker, service.warren()::awaitIdle)
                .published();
        return answers.getLast().data().path("sku");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resent-and-timed-out", "shipped-and-cancelled", "partly-shipped-and-cancelled"})
    void repeating_all_events_of_an_order_changes_no_units(String fixture) throws Exception {
        List<FlowEvent> events = asNewOrder(read(fixture));
        replay(events);
        String units = service.units(tea);

        assertFalse(replay(events).contains("granted"));
        assertEquals(units, service.units(tea));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shipped-and-cancelled", "free-shipped-and-cancelled"})
    void a_cancellation_that_overtakes_the_fulfillment_returns_nothing_to_sale(String fixture) throws Exception {
        List<FlowEvent> events = asNewOrder(read(fixture));
        replay(List.of(events.getFirst(), events.getLast()));

        assertEquals(List.of("out-of-stock"), replay(newRequest()));
    }

    @ParameterizedTest
    @CsvSource({"RELEASED, 5 of 5 available", "SHIPPED, 2 of 2 available"})
    void without_the_header_units_that_may_be_shipped_wait_for_an_operator(String decision, String units)
            throws Exception {
        List<FlowEvent> events = asNewOrder(read("shipped-and-cancelled"));
        String order = events.getFirst().order();
        events.getLast().json().remove("orderfulfilled");
        replay(List.of(events.getFirst(), events.getLast()));
        assertTrue(service.http().get("/reservations?state=HELD").text().contains(order));

        assertEquals(204, service.correct(order, decision));
        assertEquals(units, service.units(tea));

        replay(List.of(events.get(1)));
        assertEquals(409, service.correct(order, "RELEASED"));
        assertEquals("2 of 2 available", service.units(tea));
    }

    @Test
    void units_whose_cancellation_follows_the_request_go_to_that_request() throws Exception {
        Approver approver = service.beans().getBean(Approver.class);
        var dead = new ApprovalRequested(UUID.randomUUID(), List.of(new Item(tea, 5)));
        var live = new ApprovalRequested(UUID.randomUUID(), List.of(new Item(tea, 4)));

        runConcurrently(List.of(() -> {
            approver.request(dead);
            approver.request(live);
            approver.cancel(new OrderCancelled(dead.orderId(), false, null), NO_HEADERS);
        }));

        assertEquals("1 of 5 available", service.units(tea));
    }

    @Test
    void a_delivery_adds_its_units_once_for_each_key_and_undoes_no_shipment() throws Exception {
        assertEquals(200, service.deliver(tea, "note-1", 10));
        replay(asNewOrder(read("shipped-and-cancelled")));

        assertEquals(200, service.deliver(tea, "note-1", 10));
        assertEquals(422, service.deliver(tea, "note-1", 11));
        assertEquals(400, service.deliver(tea, "note-2", 0));
        assertEquals(400, service.deliver(tea, "note-2", 1.5));
        assertEquals(400, service.deliver(tea, "", 1));
        assertEquals(404, service.deliver("unknown", "note-1", 1));
        assertEquals("12 of 12 available", service.units(tea));
        assertEquals(200, service.deliver(pot, "note-1", 1));
        assertEquals("5 of 5 available", service.units(pot));
    }

    @Test
    void an_operator_can_release_an_order_and_reserve_for_it_again() throws Exception {
        List<FlowEvent> request = newRequest();
        String order = request.getFirst().order();
        assertEquals(404, service.correct(order, "RESERVED"));
        replay(request);

        assertEquals(204, service.correct(order, "RELEASED"));
        assertEquals(List.of("cancelled"), replay(request));
        assertEquals(400, service.correct(order, "HELD"));
        assertEquals(204, service.correct(order, "RESERVED"));
        assertEquals("2 of 5 available", service.units(tea));
    }

    @Test
    void items_of_one_article_count_together_and_a_refusal_is_final_and_reserves_nothing() throws Exception {
        List<FlowEvent> request = newRequest();
        service.set(tea, 2);
        assertEquals(List.of("out-of-stock"), replay(request));

        service.set(tea, 3);
        assertEquals(List.of("out-of-stock"), replay(request));
        assertEquals("5 of 5 available", service.units(pot));
        assertEquals(List.of("granted"), replay(newRequest()));
    }

    @Test
    void reservations_count_against_the_units_that_an_operator_sets() throws Exception {
        replay(newRequest());

        service.set(tea, 4);
        assertEquals(List.of("out-of-stock"), replay(newRequest()));
        service.set(tea, 1);
        assertEquals("-2 of 1 available", service.units(tea));
    }

    @Test
    void an_unknown_article_is_refused() throws Exception {
        pot = "unknown";

        assertEquals(List.of("unknown-article"), replay(newRequest()));
        assertEquals("5 of 5 available", service.units(tea));
        assertEquals(404, service.http().get("/articles/unknown").status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"book", "sample", "TEA", "sku-0", "sku-96"})
    void the_sample_articles_are_available(String sku) {
        assertEquals("10000 of 10000 available", service.units(sku));
        assertTrue(service.http()
                .get("/articles")
                .json(200)
                .findValuesAsText("sku")
                .contains(sku));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "null", "1.5", "\"many\""})
    void an_invalid_count_is_rejected(String count) {
        assertEquals(400, service.set(tea, count).status());
    }

    @Test
    void a_sku_can_contain_punctuation() {
        assertEquals(
                "A/1.5 l+",
                service.set("A%2F1.5%20l%2B", 1).json(200).get("sku").asText());
    }

    /** Each thread stands for an instance. It calls the listeners directly, because a retry would hide a deadlock. */
    @Test
    void concurrent_orders_neither_oversell_nor_deadlock() throws Exception {
        service.set(tea, 20);
        service.set(pot, 20);
        Approver approver = service.beans().getBean(Approver.class);
        var items = List.of(new Item(tea, 1), new Item(pot, 1));
        var cancelled = new ArrayList<Listener>();
        var kept = new ArrayList<Listener>();
        for (int i = 0; i < 60; i++) {
            var first = new ApprovalRequested(UUID.randomUUID(), items);
            cancelled.add(() -> approver.request(first));
            cancelled.add(() -> approver.cancel(new OrderCancelled(first.orderId(), false, null), NO_HEADERS));
            var second = new ApprovalRequested(UUID.randomUUID(), items);
            kept.add(() -> approver.request(second));
            kept.add(() -> approver.request(second));
            items = items.reversed();
        }

        runConcurrently(cancelled);
        assertEquals("20 of 20 available", service.units(tea));

        runConcurrently(kept);
        assertEquals("0 of 20 available", service.units(tea));
        assertEquals("0 of 20 available", service.units(pot));
    }

    private interface Listener {
        void call() throws Exception;
    }

    private static void runConcurrently(List<Listener> work) throws Exception {
        TransactionOperations<?> transactions = service.beans().getBean(TransactionOperations.class);
        try (var threads = Executors.newFixedThreadPool(6)) {
            var results = new ArrayList<Future<?>>();
            for (Listener listener : work) {
                results.add(threads.submit(() -> transactions.executeWrite(status -> {
                    listener.call();
                    return true;
                })));
            }
            for (Future<?> result : results) {
                result.get();
            }
        }
        service.warren().awaitIdle(Duration.ofMinutes(1));
    }

    /** Returns the answers: "granted", or the code of a refusal. */
    private static List<String> replay(List<FlowEvent> events) throws InterruptedException {
        return new Flow("order", events)
                .replay("stock", broker, service.warren()::awaitIdle).published().stream()
                        .filter(event -> event.data().path("approver").asText().equals("stock"))
                        .map(event -> event.isA("order-approval.granted")
                                ? "granted"
                                : event.data().get("code").asText())
                        .toList();
    }

    private static List<FlowEvent> read(String fixture) {
        return Flow.read(Path.of("src/test/resources", fixture + ".jsonl")).events();
    }

    private List<FlowEvent> newRequest() {
        return asNewOrder(read("confirmed-and-cancelled")).subList(0, 1);
    }

    private List<FlowEvent> asNewOrder(List<FlowEvent> events) {
        String order = UUID.randomUUID().toString();
        return events.stream()
                .map(event -> event.toString()
                        .replace(event.order(), order)
                        .replace("TEA", tea)
                        .replace("POT", pot))
                .map(FlowEvent::parse)
                .toList();
    }

    private static Stream<List<FlowEvent>> permutations(List<FlowEvent> events) {
        if (events.size() == 1) {
            return Stream.of(events);
        }
        return events.stream()
                .flatMap(first -> permutations(
                                events.stream().filter(it -> it != first).toList())
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()));
    }
}
