package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Load;
import dev.warren.system.shop.ComposeProject;
import dev.warren.system.shop.Service;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The containers of {@code compose.yaml}, which must run: {@code ./warren test --against-compose}. By its name it is left out wherever tests
 * are not named one by one.
 */
class AgainstCompose extends Journeys {

    private static final ComposeProject CONTAINERS = ComposeProject.in(Path.of("../.."));
    private static final LiveSystem SYSTEM = CONTAINERS.live();

    /** Five seconds is the broker's own choice. */
    private static final Duration FIGURES_AGE = Duration.ofSeconds(6);

    private static final Duration BACK = Duration.ofMinutes(3);

    @Override
    LiveSystem system() {
        return SYSTEM;
    }

    @Override
    int concurrentOrders() {
        return 1000;
    }

    @Override
    Edge mailServer() {
        return new Edge(URI.create("http://127.0.0.1:8025"));
    }

    @Override
    void audit(Collection<String> accepted) {
        Audit.of(SYSTEM, FIGURES_AGE, accepted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payment-service", "order-service", "rabbitmq", "postgres"})
    void what_is_killed_under_load_comes_back_and_nothing_is_lost(String container) throws Exception {
        var placing = new Load(SYSTEM.edge("order-service")).begin(300, 8).awaitAccepted(50);
        CONTAINERS.run("kill", container);
        CONTAINERS.run("up", "-d", "--no-build", "--no-recreate");
        audit(placing.all());
    }

    @Test
    void it_grows_to_two_instances_of_each_service_and_shrinks_again() throws Exception {
        var edge = SYSTEM.edge("order-service");
        CONTAINERS.run("--profile", "scale", "up", "-d", "--no-build", "--no-recreate");
        await().atMost(BACK)
                .untilAsserted(
                        () -> assertThat(edge.get("/services").expect(200).get("items"))
                                .hasSize(8));
        orders_at_32_connections_all_end_and_the_books_balance();
        CONTAINERS.run(
                "--profile",
                "scale",
                "rm",
                "--stop",
                "--force",
                "balancer",
                "order-service-2",
                "user-service-2",
                "payment-service-2",
                "notification-service-2");
        await().atMost(BACK)
                .untilAsserted(
                        () -> assertThat(edge.get("/services").expect(200).get("items"))
                                .hasSize(4));
    }

    @Test
    void what_it_has_stored_outlives_its_containers() throws Exception {
        var placed = new Load(SYSTEM.edge("order-service")).place(20, 4);
        audit(placed);
        CONTAINERS.run("down");
        CONTAINERS.run("up", "-d", "--no-build");
        CONTAINERS.awaitReady(Service.ALL, starting -> {});
        audit(placed);
    }
}
