package dev.warren.system.timings;

import static dev.warren.system.timings.StoredData.MANY_ITEMS;

import dev.warren.system.launcher.StripePart;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of the placeholders of one call, for its small or its large input. A placeholder whose name starts with
 * {@code new} creates what it names, so every call of a change has real work to do.
 */
final class Inputs {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    final StoredData data;
    final ShopClient client;
    private final boolean large;
    private final Map<String, String> values = new HashMap<>();

    Inputs(StoredData data, boolean large) {
        this.data = data;
        this.client = data.client;
        this.large = large;
    }

    <T> T bySize(T smallValue, T largeValue) {
        return large ? largeValue : smallValue;
    }

    String fill(String template) throws Exception {
        String text = template;
        for (var placeholder : PLACEHOLDER.matcher(template).results().toList()) {
            String name = placeholder.group(1);
            if (!values.containsKey(name)) {
                values.put(name, value(name).toString());
            }
            text = text.replace(placeholder.group(), values.get(name));
        }
        return text;
    }

    private Object value(String name) throws Exception {
        int items = bySize(1, MANY_ITEMS);
        return switch (name) {
            case "limit" -> bySize(1, 200);
            case "events" -> bySize(1, 500);
            case "items" -> Bodies.items(items);
            case "prices" -> Bodies.prices("POSTED", bySize(1, 500));
            case "random" -> UUID.randomUUID();
            case "number" -> ThreadLocalRandom.current().nextInt(10_000, 100_000);
            case "port" -> data.shop.state().ports().mailbox();
            case "type" -> data.messages.repairableType();
            case "day" -> Copies.NEWEST_DAY.minusDays(bySize(0, 1));
            case "start" -> data.start;
            case "startSecond" -> data.start.getEpochSecond();
            case "midnight" -> data.start.truncatedTo(ChronoUnit.DAYS).toEpochMilli();
            case "end" -> bySize(data.afterKnownOrders, data.afterFirstOrders);
            case "customer" -> data.largeCustomer;
            case "exported" -> bySize(data.smallCustomer, data.regularCustomer);
            case "order" -> bySize(data.smallOrder, data.largeOrder);
            case "payment" -> first("/payments?orderId={order}");
            case "email" -> first("/notifications?orderId={order}");
            case "letter" -> first("/dead-letters?limit=1");
            case "position" -> text("/orders/events?limit=1", "/position");
            case "orderBody" -> Bodies.order(data.largeCustomer, items, StoredData.CARD);
            case "newUser" -> data.register();
            case "newLimited" -> answer(201, "POST /users", Bodies.LIMITED_USER, "/id");
            case "newOrder" -> data.confirm(data.largeCustomer, items);
            case "version" -> client.get(fill("/orders/{newOrder}")).get("version");
            case "newShipped" -> answer(202, "POST /orders/{newOrder}/fulfill", "{\"carrier\": \"DHL\"}", "/id");
            case "newPayment" -> first("/payments?orderId={newOrder}");
            case "newEmail" -> first("/notifications?orderId={newOrder}");
            case "newTrace" -> text("/orders/{newOrder}/events", "/items/0/traceId");
            case "newDeclined" -> data.place(data.largeCustomer, 1, "pm_card_chargeDeclined");
            case "newUnpaid" -> payment("{newDeclined}", "AWAITING_CUSTOMER");
            case "newFailedRefund" -> failedRefund();
            case "owed" -> text("/payments/{newFailedRefund}", "/owed/0/id");
            case "owedAmount" -> client.get(fill("/payments/{newFailedRefund}")).at("/owed/0/amount");
            case "owedVersion" ->
                client.get(fill("/payments/{newFailedRefund}")).get("version");
            case "newFailure" -> failedEmail();
            case "newWaiting" -> waitingOrder();
            case "newCause" -> after("{newWaiting}", "CUSTOMER");
            case "newLetter" -> data.messages.park(1);
            case "letterVersion" ->
                client.get(fill("/dead-letters/{newLetter}")).get("version");
            case "newRepaired" -> data.messages.repaired();
            case "newRepairedType" -> data.messages.repairedAlone();
            case "newRedrive" -> answer(202, "POST /dead-letters/redrive?type={newRepairedType}", "", "/id");
            case "newPrice" -> price();
            case "newInstance" -> answer(200, "PUT /registry/timed", "{\"port\": {port}}", "/id");
            case "newPriceFile" -> priceFile(bySize(1, 10_000));
            case "newSetting" -> afterCommand("settings set orders.open-limit {number}");
            case "newListener" -> afterCommand("listener add timed --events order.confirmed.v1");
            default -> throw new IllegalArgumentException("There is no placeholder " + name);
        };
    }

    private String text(String path, String pointer) throws Exception {
        return client.awaitText(fill(path), pointer);
    }

    private String first(String list) throws Exception {
        return text(list, "/items/0/id");
    }

    private String answer(int status, String line, String body, String pointer) throws Exception {
        return client.call(status, fill(line), fill(body)).at(pointer).asText();
    }

    private String after(String placeholder, String value) throws Exception {
        fill(placeholder);
        return value;
    }

    /** Returns the name of what the command has created, which is its third word. */
    private String afterCommand(String command) throws Exception {
        List<String> words = List.of(fill(command).split(" ", -1));
        data.shop.warren(words);
        return words.get(2);
    }

    private String payment(String order, String status) throws Exception {
        String list = fill("/payments?orderId=" + order);
        client.awaitValue(list, "/items/0/status", status);
        return first(list);
    }

    /** Acts as the bank on the page of the fake Stripe server. */
    private String failedRefund() throws Exception {
        String order = data.place(data.largeCustomer, 1, "pm_card_pendingRefund");
        String payment = payment(order, "CAPTURED");
        client.call(202, "POST /payments/%s/refunds".formatted(payment), "{}");
        String refund = text("/payments/" + payment, "/refunds/0/reference");
        client.send(
                HttpRequest.newBuilder(new StripePart(data.shop.home).url())
                        .POST(BodyPublishers.ofString("fail=" + refund))
                        .build(),
                200);
        return payment(order, "REFUND_FAILED");
    }

    /** Returns a time just before the failure. */
    private Instant failedEmail() throws Exception {
        Instant before = Instant.now();
        data.shop.execute("notifications", fill("""
                update notifications set status = 'FAILED', failure = 'REFUSED_BY_MAIL_SERVER', step = null
                where notification_id = '{newEmail}'"""));
        return before;
    }

    /** Lets an order wait for its customer longer than usual. */
    private String waitingOrder() throws Exception {
        fill("{newUnpaid}");
        client.awaitAnswer(
                fill("/orders/{newDeclined}/events"), it -> it.toString().contains("action-required"));
        data.shop.execute("orders", fill("""
                update orders set placed_at = now() - interval '1 minute', updated_at = now() - interval '1 minute'
                where id = '{newDeclined}'"""));
        return fill("{newDeclined}");
    }

    private String price() throws Exception {
        client.call(204, "POST /prices", Bodies.prices(fill("{random}"), 1));
        return fill("{random}-0");
    }

    /** Every price differs from that of the previous file. */
    private Path priceFile(int articles) throws Exception {
        String row = fill("IMPORTED-%s,EUR,{number}.00,Green tea,7%%");
        return Files.writeString(
                data.shop.home.local().resolve("prices.csv"),
                Stream.concat(
                                Stream.of("sku,currency,amount,name,tax_rate"),
                                IntStream.range(0, articles).mapToObj(row::formatted))
                        .collect(Collectors.joining("\n")));
    }
}
