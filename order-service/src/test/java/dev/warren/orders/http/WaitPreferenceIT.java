package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserId;
import dev.warren.local.Await;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.storage.Outcomes;
import io.micronaut.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two instances, so that either may commit the outcome. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class WaitPreferenceIT {

    private static final UserId USER = new UserId(UUID.fromString(Bodies.USER));
    private static final Money TOTAL = Money.parse("EUR 64.40");

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of());

    @AutoClose
    private final RunningService second = service.startService();

    @Test
    void the_first_request_and_its_repetition_on_another_instance_return_the_confirmed_order() {
        var first = place(service.client(), "confirmed", "wait=30");
        OrderId order = placedUnder("confirmed");
        var repeated = place(second.client(), "confirmed", "wait=30");

        service.publish(new CreditReserved(order, USER, TOTAL));
        // The other instance may get the capture, and rejects it unless the payment has been requested.
        await().until(() -> stored(order) instanceof Order.AwaitingPayment);
        service.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), order, USER, TOTAL, "capture-1"));

        assertThat(first.join().json(202).get("status").asText()).isEqualTo("CONFIRMED");
        assertThat(first.join().header("Location")).isEqualTo("/orders/" + order);
        assertThat(first.join().header("Idempotent-Replayed")).isNull();
        assertThat(repeated.join().json(202)).isEqualTo(first.join().json());
        assertThat(repeated.join().header("Idempotent-Replayed")).isEqualTo("true");
    }

    @Test
    void the_wait_ends_when_the_customer_must_act_or_another_instance_cancels_the_order() throws Exception {
        OrderId order = new OrderId(
                UUID.fromString(service.post("/orders", Bodies.anOrder()).id()));
        var waiting = second.bean(Outcomes.class).await(stored(order), Duration.ofDays(1));
        service.publish(new CreditReserved(order, USER, TOTAL));
        await().until(() -> stored(order) instanceof Order.AwaitingPayment);
        assertThat(waiting).isNotDone();

        service.publish(new PaymentStep.ActionRequired(
                new PaymentId(UUID.randomUUID()),
                order,
                USER,
                TOTAL,
                PaymentStep.Action.AUTHENTICATE,
                Instant.now().plusSeconds(900).truncatedTo(ChronoUnit.SECONDS)));

        assertThat(waiting.thenApply(
                        it -> OrderView.of(it, Duration.ZERO, null, true).waitingFor()))
                .succeedsWithin(Await.LIMIT)
                .isEqualTo("customer");

        OrderId other = new OrderId(
                UUID.fromString(service.post("/orders", Bodies.anOrder()).id()));
        var cancelled = second.bean(Outcomes.class).await(stored(other), Duration.ofDays(1));
        service.cancel(other.toString());

        assertThat(cancelled).succeedsWithin(Await.LIMIT).isInstanceOf(Order.Cancelled.class);
    }

    @Test
    void an_outcome_of_this_instance_ends_the_wait_without_a_query() throws Exception {
        OrderId order = new OrderId(
                UUID.fromString(service.post("/orders", Bodies.anOrder()).id()));
        Order open = stored(order);
        service.cancel(order.toString());
        Order cancelled = stored(order);
        var outcomes = new Outcomes(second.bean(Orders.class), List::of);
        var first = outcomes.await(open, Duration.ofDays(1));
        var repeated = outcomes.await(open, Duration.ofDays(1));

        outcomes.committed(cancelled);

        assertThat(List.of(first, repeated)).allSatisfy(it -> assertThat(it).isCompletedWithValue(cancelled));
    }

    @Test
    void an_order_without_an_outcome_is_returned_after_the_time() {
        Answer answer = place(service.client(), "open", "wait=1").join();

        assertThat(answer.json(202).get("waitingFor").asText()).isEqualTo("credit");
    }

    @Test
    void past_the_limit_of_waiters_and_at_shutdown_the_answer_comes_at_once() throws Exception {
        Order open = stored(new OrderId(
                UUID.fromString(service.post("/orders", Bodies.anOrder()).id())));
        var outcomes = new Outcomes(second.bean(Orders.class), List::of);
        List<CompletableFuture<Order>> waiting = Stream.generate(() -> outcomes.await(open, Duration.ofDays(1)))
                .limit(2_000)
                .toList();

        assertThat(outcomes.await(open, Duration.ofDays(1))).isCompletedWithValue(open);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        outcomes.shutdownGracefully();

        assertThat(waiting).allMatch(CompletableFuture::isDone);
        assertThat(outcomes.await(open, Duration.ofDays(1))).isDone();
    }

    @Test
    void fewer_requests_wait_if_their_orders_are_large() throws Exception {
        String items = IntStream.range(0, 100)
                .mapToObj(it -> Bodies.item("SKU-" + it, "1", "1.00", "EUR"))
                .collect(Collectors.joining(","));
        Order large = stored(new OrderId(
                UUID.fromString(service.post("/orders", Bodies.order(items)).id())));
        var outcomes = new Outcomes(second.bean(Orders.class), List::of);
        List<CompletableFuture<Order>> waiting = Stream.generate(() -> outcomes.await(large, Duration.ofDays(1)))
                .limit(100)
                .toList();

        assertThat(outcomes.await(large, Duration.ofDays(1))).isCompletedWithValue(large);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        outcomes.shutdownGracefully();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wait=5                         |       |            | 5000
            respond-async, WAIT = "7"; a=b |       |            | 7000
            wait=99999999999999999999      |       |            | 30000
            wait=soon                      |       |            | 0
            wait=-1                        |       |            | 0
            nowait=5                       |       |            | 0
            wait=30                        | 10000 | 1.1 envoy  | 9500
            wait=30                        | soon  |            | 30000
            wait=30                        |       | 1.1 warren | 30000
            wait=30                        | 10000 | 1.1 warren | 2500
            wait=1                         | 10000 | 1.1 warren | 1000
            """)
    void the_wait_ends_before_a_gateway_gives_up(String prefer, String remaining, String via, long millis) {
        var request = HttpRequest.POST("/orders", "").header("Prefer", prefer).header("Idempotency-Key", "key");
        Optional.ofNullable(remaining).ifPresent(it -> request.header("X-Envoy-Expected-Rq-Timeout-Ms", it));
        Optional.ofNullable(via).ifPresent(it -> request.header("Via", it));

        // The instances learn of each other through heartbeats.
        await().pollDelay(Duration.ZERO)
                .untilAsserted(
                        () -> assertThat(second.bean(WaitPreference.class).of(request.getHeaders()))
                                .hasMillis(millis));
    }

    private static CompletableFuture<Answer> place(TestClient instance, String key, String prefer) {
        return CompletableFuture.supplyAsync(
                () -> instance.post("/orders", Bodies.anOrder(), "Idempotency-Key", key, "Prefer", prefer),
                Thread.ofVirtual()::start);
    }

    private OrderId placedUnder(String key) {
        return await().until(() -> second.bean(Orders.class).placedUnder(USER, key), Optional::isPresent)
                .orElseThrow()
                .id();
    }

    private Order stored(OrderId order) throws Exception {
        return second.bean(Orders.class).find(order, Optional.empty()).orElseThrow();
    }
}
