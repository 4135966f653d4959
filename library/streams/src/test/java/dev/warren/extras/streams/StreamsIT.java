package dev.warren.extras.streams;

import static dev.warren.extras.streams.Stock.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warren;
import dev.warren.extras.streams.Stock.Count;
import dev.warren.extras.streams.Stock.Sku;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.requests.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Streams over a real broker. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("broker-version")
class StreamsIT {

    private static final StreamType<Sku, Count> ANY = new StreamType<>("stock.any.v1", Sku.class, Count.class);

    private final TestVhost vhost = TestBroker.freshVhost();
    private final ConnectionFactory broker = new ConnectionFactory();
    private volatile Streams.StreamHandler<Sku, Count> does;
    private Streams answering;
    private Streams asking;
    private Warren service;

    @BeforeAll
    void start() throws Exception {
        broker.setUri(vhost.amqpUri());
        answering = new Streams("stock", broker);
        service = Stock.answer(Warren.service("stock"), answering)
                .answers(ANY.request(), answering.handler(ANY, TIMEOUT, it -> does.answer(it)))
                .database(TestDatabase.fresh().pool())
                .broker(vhost.amqpUri().toString())
                .start();
        service.awaitBroker(TIMEOUT);
        asking = new Streams("shop", broker);
        await().atMost(TIMEOUT).until(() -> asking.isConnected() && answering.isConnected());
    }

    @AfterEach
    void nothing_stays_open() {
        await().atMost(TIMEOUT).until(() -> asking.count() + answering.count() == 0);
    }

    @AfterAll
    void end() throws Exception {
        asking.close();
        answering.close();
        service.close();
        vhost.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "CBOR"})
    void many_more_parts_than_there_is_room_for_go_both_ways_in_order(Format format) throws Exception {
        try (var stock = asking.open(Stock.COUNTS, TIMEOUT, format);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.submit(() -> {
                for (int i = 0; i < 300; i++) {
                    stock.send(new Sku("" + i));
                }
                stock.finish();
                return null;
            });
            assertThat(rest(stock)).isEqualTo(IntStream.range(0, 300).boxed().toList());
            assertThat(stock.missed()).isZero();
        }
    }

    @Test
    void a_slow_reader_holds_up_nobody_and_is_told_what_it_missed() throws Exception {
        does = caller -> IntStream.range(0, 1_000).forEach(i -> caller.offer(new Count(i)));
        try (var slow = asking.open(ANY, TIMEOUT, Format.JSON)) {
            await().atMost(TIMEOUT).until(() -> answering.count() == 0);
            assertThat(Stock.ask(asking, new Sku("7"))).isEqualTo(new Count(7));

            assertThat(rest(slow)).hasSize(32);
            assertThat(slow.missed()).isEqualTo(968);
        }
    }

    @Test
    void a_caller_that_leaves_stops_a_sender_that_waits_for_it() throws Exception {
        var sent = new CompletableFuture<Integer>();
        does = caller -> {
            int parts = 0;
            try {
                while (true) {
                    caller.send(new Count(parts));
                    parts++;
                }
            } catch (CancellationException e) {
                sent.complete(parts);
            }
        };
        try (var stock = asking.open(ANY, TIMEOUT, Format.JSON)) {
            assertThat(stock.receive()).contains(new Count(0));
        }
        assertThat(sent.get()).isBetween(1, 32);
    }

    @Test
    void a_refusal_is_told_as_it_is_and_of_a_defect_only_that_it_failed() {
        assertThatThrownBy(() -> Stock.ask(asking, new Sku("unknown"))).hasMessage("NOT_FOUND: there is no such thing");
        assertThatThrownBy(() -> Stock.ask(asking, new Sku("secret")))
                .hasMessage("FAILED: The handler of stream stock.counts.v1 failed");
        assertThatThrownBy(() ->
                        asking.open(new StreamType<>("stock.none.v1", Sku.class, Count.class), TIMEOUT, Format.JSON))
                .hasMessageStartingWith("NOBODY_ANSWERS");
    }

    @Test
    void silence_ends_with_the_patience() {
        var silent = new Conversation<Sku, Count>(Sku.class, null, Duration.ofMillis(1), null, null);
        assertThatThrownBy(silent::receive).hasMessage("TIMED_OUT: No part was received within 1 ms");
        assertThatThrownBy(() -> silent.send(new Count(1)))
                .hasMessage("TIMED_OUT: No part was accepted by the receiver within 1 ms");
    }

    private static List<Integer> rest(Conversation<Count, Sku> stock) throws InterruptedException {
        var all = new ArrayList<Integer>();
        for (var part = stock.receive(); part.isPresent(); part = stock.receive()) {
            all.add(part.get().pieces());
        }
        return all;
    }
}
