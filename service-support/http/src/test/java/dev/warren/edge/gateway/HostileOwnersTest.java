package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.local.Await;
import dev.warren.local.TestClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Property;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever is announced may be anybody: its callers are told in time, and nobody else notices. */
@MicronautTest(transactional = false)
@Property(name = "warren.gateway.timeout", value = "10m")
@Property(name = "warren.gateway.try-timeout", value = "300ms")
class HostileOwnersTest {

    /** A service of its own for each, as one that was hostile is remembered. */
    private static final AtomicInteger SERVICES = new AtomicInteger();

    private static final Posed.Manners OK = Posed.says("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
    private static final Posed.Manners FROZEN =
            connection -> connection.getInputStream().readAllBytes();

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    @Inject
    MeterRegistry meters;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final String service = "hostile-" + SERVICES.incrementAndGet();
    private final String path = "/" + service;

    @BeforeEach
    void somebodyElseIsWell() {
        var neighbour = new Owner("carrier", "/vans");
        open.add(neighbour);
        announced.all().add(neighbour.instance());
    }

    @AfterEach
    void nobodyElseWasHurt() throws Exception {
        assertThat(caller.get("/vans").status()).isEqualTo(200);
        announced.all().clear();
        for (AutoCloseable it : open) {
            it.close();
        }
    }

    private Posed posed(Posed.Manners manners) {
        var posed = new Posed(service, path, manners);
        open.add(posed);
        announced.all().add(posed.instance());
        return posed;
    }

    static Stream<String> noAnswers() {
        return Stream.of(
                "",
                "SSH-2.0-OpenSSH_9.2\r\n\r\n",
                "HTTP/1.1 hello\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\nx",
                "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nxx",
                "HTTP/1.1 200 OK\r\nX-Bad: \u0000\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nX-Long: " + "x".repeat(20_000) + "\r\n\r\n",
                "HTTP/1.1 99 Low\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 600 High\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 100 Continue\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n",
                "HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\n");
    }

    @ParameterizedTest
    @MethodSource("noAnswers")
    void what_is_no_answer_is_a_bad_gateway(String bytes) {
        posed(Posed.says(bytes));

        caller.post(path, "{}").problem(502, "BAD_GATEWAY");
    }

    @Test
    void whoever_takes_the_request_and_is_silent_is_a_timeout_within_the_deadline() {
        posed(connection -> connection.getInputStream().readAllBytes());

        // The gateway's own timeout is longer than the client waits, so only the caller's deadline can end this.
        caller.post(path, "{}", ProxyHeaders.TIMEOUT, "200").problem(504, "GATEWAY_TIMEOUT");
    }

    @Test
    void an_instance_that_accepts_and_never_answers_is_made_up_for_where_that_does_no_harm() {
        var healthy = new Owner(service, path);
        // On a slow machine the healthy instance may miss the try timeout, too. Only then does the other one answer.
        var silent = new Owner(service, path).does((exchange, asked) -> {
            String id = asked.header("X-Request-Id");
            if (Await.until(
                    Await.LIMIT, () -> healthy.asked().stream().anyMatch(it -> id.equals(it.header("X-Request-Id"))))) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        open.addAll(List.of(silent, healthy));
        announced.all().addAll(List.of(silent.instance(), healthy.instance()));

        for (int i = 0; i < 4; i++) {
            assertThat(caller.get(path, "X-Request-Id", "get-" + i).status()).isEqualTo(200);
            assertThat(caller.post(path, "{}", "X-Request-Id", "post-" + i, "Idempotency-Key", "k" + i)
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void a_slow_instance_is_awaited_if_the_other_one_has_left_the_registry() {
        twoInstances(
                connection -> {
                    announced.all().removeIf(it -> it.service().equals(service));
                    await().until(() -> meters.find("warren.gateway.ejections")
                                    .tag("service", service)
                                    .counter()
                            != null);
                    OK.meet(connection);
                },
                FROZEN);

        assertThat(caller.get(path).status()).isEqualTo(200);
    }

    @Test
    void a_slow_instance_is_awaited_if_the_other_one_is_frozen_and_the_other_attempt_is_cancelled() {
        var asked = new AtomicBoolean();
        var cancelled = new AtomicBoolean();
        twoInstances(respondsAfter(asked), connection -> {
            asked.set(true);
            FROZEN.meet(connection);
            cancelled.set(true);
        });

        assertThat(caller.get(path).status()).isEqualTo(200);
        await().untilTrue(cancelled);
    }

    @Test
    void a_slow_instance_is_awaited_if_the_other_one_fails() {
        var dropped = new AtomicBoolean();
        twoInstances(respondsAfter(dropped), connection -> {
            Posed.says("HTTP/1.1 503 Unavailable\r\nContent-Length: 9\r\n\r\n").meet(connection);
            FROZEN.meet(connection);
            dropped.set(true);
        });

        assertThat(caller.get(path).status()).isEqualTo(200);
    }

    /** The gateway chooses the order, so the instances take their roles as they are asked. */
    private void twoInstances(Posed.Manners first, Posed.Manners second) {
        var isFirst = new AtomicBoolean(true);
        Posed.Manners either = connection -> (isFirst.getAndSet(false) ? first : second).meet(connection);
        posed(either);
        posed(either);
    }

    private static Posed.Manners respondsAfter(AtomicBoolean condition) {
        return connection -> {
            await().untilTrue(condition);
            OK.meet(connection);
        };
    }

    @Test
    void nobody_takes_over_a_path_that_another_service_answers() {
        caller.get("/vans");
        var posed = new Posed("a-service-whose-name-comes-first", "/vans", Posed.says(""));
        open.add(posed);
        announced.all().add(posed.instance());

        assertThat(caller.post("/vans", "{}").status()).isEqualTo(200);
        assertThat(posed.heads()).isEmpty();
    }

    @Test
    void a_service_that_leaves_everybody_without_an_answer_is_asked_no_more_for_a_while() {
        Posed posed = posed(Posed.says(""));
        for (int i = 0; i < 10; i++) {
            caller.post(path, "{}").problem(502, "BAD_GATEWAY");
        }

        var refused = caller.post(path, "{}");

        refused.problem(503, "NO_INSTANCE");
        assertThat(refused.header("Retry-After")).isEqualTo("1");
        assertThat(posed.heads()).filteredOn(head -> head.startsWith("post")).hasSize(10);
        assertThat(available(service)).isZero();
        assertThat(caller.get("/vans").status()).isEqualTo(200);
        assertThat(available("carrier")).isEqualTo(1);
    }

    @Test
    void a_caller_who_leaves_a_stream_is_gone_at_its_owner() {
        Posed posed = posed(connection -> {
            Posed.says(
                            "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n:\n\n\r\n")
                    .meet(connection);
            throw new IOException("read " + connection.getInputStream().read());
        });

        for (int i = 0; i < 20; i++) {
            assertThat(caller.begin(path).status()).isEqualTo(200);
        }

        await().untilAsserted(() -> assertThat(posed.heads())
                .filteredOn(it -> it.startsWith("hung up"))
                .hasSize(20));
    }

    private double available(String name) {
        return meters.get("warren.gateway.available")
                .tag("service", name)
                .gauge()
                .value();
    }
}
