package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.beans.ShopContract;
import dev.warren.events.OrderId;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.internal.events.EventMessages;
import dev.warren.messaging.PublishedEvent;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.users.UserService;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A benchmark of support's queries on {@code -Dwarren.stored-orders} orders, of which one in 200 waits, with a user for
 * every five. It checks the answers and prints the response times.
 *
 * <p>They are medians of 101 sequential requests. With 1,000,000 orders on two virtual cores, each search and list took
 * 6 to 16 ms.
 */
@EnabledIfSystemProperty(named = "warren.stored-orders", matches = "\\d+")
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class SupportAtScaleIT {
    private static final int ORDERS = Integer.getInteger("warren.stored-orders", 0);
    private static final int LETTERS = ORDERS / 1_000;
    private static final String USERS = """
            insert into accounts select md5('user' || n)::uuid, 'Ada Name' || n || 'x', 'ada' || n || '@example.com', 'EUR', 0, 0, 1
            from generate_series(0, %s / 5) n""";
    /** One a second from the beginning of 2026; every other one costs the same. */
    private static final String STORED = """
            insert into orders (id, user_id, items, total_minor, currency, payment_method, placed_at, status, sequence, deadline, updated_at, reference)
            select (lpad(to_hex((1767225600 + n::bigint) * 1000), 12, '0') || '7' || right(md5(n::text), 19))::uuid, md5('user' || n %% (%1$s / 5))::uuid,
                   '[{"sku":"TEA","quantity":1,"unitPrice":{"amount":"' || euros || '.00","currency":"EUR"}}]', euros * 100, 'EUR', 'pm_card_visa', at,
                   case when n %% 200 = 0 then 'PLACED' else 'CONFIRMED' end, 1, case when n %% 200 = 0 then now() + interval '1 day' end, at,
                   case when n %% 1000 < 500 then 'cart-' || n else 'shared' end
            from generate_series(1, %1$s) n, lateral (select 1 + n %% 2 * (n %% 9973) as euros, to_timestamp(1767225600 + n) as at) it""";

    /** The newest tenth is not shipped yet, and the first 60 orders came back. */
    private static final String FULFILLED = """
            update orders set fulfilled_at = placed_at where status = 'CONFIRMED' and placed_at < to_timestamp(1767225600 + %s * 0.9);
            update orders set status = 'CANCELLED', reason = 'BY_CUSTOMER', outstanding = 'NOTHING' where placed_at <= to_timestamp(1767225660)""";

    @Test
    void each_query_and_a_forecast_are_answered() throws Exception {
        try (var rig = Rig.at(Site.ofTest("support")).start()) {
            Edge door = rig.edge("order-service").within(Duration.ofMinutes(5));
            run(rig, "user-service", USERS.formatted(ORDERS));
            run(rig, "order-service", STORED.formatted(ORDERS));
            run(rig, "order-service", FULFILLED.formatted(ORDERS));
            String user = door.post("/users", Orders.user("Grace", "grace@example.com", "100.00"))
                    .expect(201)
                    .get("id")
                    .asText();
            String order = door.post("/orders", Orders.order(user, "book", 1, "12.50", "pm_card_visa"))
                    .expect(202)
                    .get("id")
                    .asText();
            await().until(() -> door.read("/orders/" + order).get("settled").asBoolean());
            String journal = "/page/api/orders/%s/journal?at=%s"
                    .formatted(order, Instant.now().getEpochSecond());
            measure(door, journal, "events");
            for (String path : List.of(
                    "/users?email=adaN@example.com",
                    "/orders/%s/events".formatted(order),
                    "/orders?from=2026-01-01&to=2026-01-01",
                    "/orders?reference=cart-N",
                    "/orders?reference=shared",
                    "/orders?fulfilled=true",
                    "/orders?fulfilled=false",
                    "/orders?fulfilled=false&status=CONFIRMED",
                    "/orders?fulfilled=true&status=CANCELLED",
                    "/orders?fulfilled=false&to=2026-01-01")) {
                measure(door, path, "items");
            }
            for (String path : List.of(
                    "?q=adaN@example.com",
                    "?q=nameNx",
                    "?q=cart-N",
                    "?q=6f75849b",
                    "?q=1.00",
                    "?q=N.00",
                    "?q=2026-01-02",
                    "/waiting",
                    "?waiting=CREDIT")) {
                measure(door, "/orders" + path, "items");
            }
            park(rig);
            double forecast = millis(() -> assertThat(
                            door.read("/dead-letters/forecast").get("handled").asInt())
                    .isEqualTo(LETTERS));
            System.out.printf(Locale.ROOT, "GET /dead-letters/forecast: %.0f ms%n", forecast);
        }
    }

    private static void measure(Edge door, String path, String list) {
        double[] millis = IntStream.rangeClosed(100, 200)
                .mapToDouble(n -> millis(() -> assertThat(
                                door.read(path.replaceAll("N(?![A-Z])", "" + n)).get(list))
                        .as(path)
                        .isNotEmpty()))
                .sorted()
                .toArray();
        System.out.printf(Locale.ROOT, "GET %s: median %.1f ms%n", path, millis[50]);
    }

    private record Waiting(UUID id, UUID user) {}

    /** Answers that come while their orders are missing, as during a restore. */
    private static void park(Rig rig) throws Exception {
        run(
                rig,
                "order-service",
                "create table away as with gone as (delete from orders where status = 'PLACED' returning *) table gone");
        var messages = new EventMessages<>(UserService.DESCRIPTION.participant(), ShopContract.IMPERSONAL);
        try (var broker = rig.broker().administrator().newConnection();
                var channel = broker.createChannel()) {
            for (Waiting it :
                    rig.live().rows("order-service", Waiting.class, "select id, user_id from away limit " + LETTERS)) {
                var event =
                        new UserEvent.CreditReserved(new OrderId(it.id()), new UserId(it.user()), Money.parse("EUR 1"));
                var message = messages.write(
                        new PublishedEvent(event, 1, Instant.now().truncatedTo(ChronoUnit.MILLIS)),
                        null,
                        SpanContext.getInvalid());
                channel.basicPublish(message.exchange(), message.routingKey(), message.properties(), message.body());
            }
        }
        await().atMost(Duration.ofMinutes(2))
                .until(() -> rig.live().count("order-service", "select count(*) from dead_letters") == LETTERS);
        run(rig, "order-service", "insert into orders table away");
    }

    private static void run(Rig rig, String service, String sql) throws SQLException {
        try (var connection = rig.database().connect(service);
                var statement = connection.createStatement()) {
            statement.execute("set statement_timeout = 0; " + sql + "; analyze");
        }
    }

    private static double millis(Runnable question) {
        long begun = System.nanoTime();
        question.run();
        return (System.nanoTime() - begun) / 1e6;
    }
}
