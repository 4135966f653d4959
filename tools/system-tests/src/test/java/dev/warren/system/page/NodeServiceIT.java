package dev.warren.system.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Orders;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.Guest;
import dev.warren.system.rig.Rig;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service and a caller in Node.js. */
@OnThePage
@Tag("slow")
class NodeServiceIT {

    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60));
    private static final Path EXAMPLE = Path.of("../../examples/node-requests");

    private final List<Process> instances = new ArrayList<>();
    private Map<String, String> environment;

    @Test
    void it_registers_consumes_answers_gets_its_share_of_calls_is_on_the_page_and_leaves(Rig system) throws Exception {
        var door = system.service("order-service");
        Edge users = system.edge("user-service");
        try (var guest = Guest.on(system, DescribedService.in(EXAMPLE).participant())) {
            environment = Map.of(
                    "NODE_PATH",
                    NodePrograms.file("").toString(),
                    "BROKER_URI",
                    guest.uri(),
                    "EDGE",
                    "http://127.0.0.1:" + door.port(),
                    "MICRONAUT_SERVER_HOST",
                    "127.0.0.1");
            int first = start();
            String user = Customers.register(users, 1, 0).getFirst();
            door.edge()
                    .post("/orders", Orders.order(user, "kettle", 3, "9.99", "pm_card_visa"))
                    .expect(202);
            SOON.until(() -> users.get("/stock").body().at("/ordered/kettle").asInt() == 3);

            assertThat(ask("stock.count.v1", "{\"sku\":\"kettle\"}")).contains("{\"ordered\":3}");
            assertThat(ask("stock.count.v1", "kettle")).contains("BAD_REQUEST");
            assertThat(ask("stock.count.v9", "{}")).contains("no service handles stock.count.v9");
            assertThat(ask("user.lookup.v1", "{\"userId\":\"" + user + "\"}")).contains(user, "credit");
            assertThat(ask("user.lookup.v1", "{}")).contains("\"status\":400", "Bad Request");

            int second = start();
            SOON.untilAsserted(() -> assertThat(Stream.generate(
                                    () -> users.read("/stock/a/b").get("port").asInt())
                            .limit(4))
                    .containsExactlyInAnyOrder(first, first, second, second));
            try (var visit = Chromium.visit(door, Chromium.calmDesktop())) {
                visit.open("#/services");
                visit.sees("Port " + second);
                visit.screenshot("foreign");
                assertThat(visit.complaints()).isEmpty();
            }

            instances.forEach(Process::destroy);
            system.awaitReady();
        } finally {
            instances.forEach(Process::destroyForcibly);
        }
    }

    private int start() throws IOException {
        int port = Ports.anyFree();
        var program = new ProcessBuilder("node", "stock.js")
                .directory(EXAMPLE.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        program.environment().putAll(environment);
        program.environment().put("MICRONAUT_SERVER_PORT", "" + port);
        instances.add(program.start());
        return port;
    }

    private String ask(String type, String question) {
        return new Command(List.of("node", EXAMPLE.resolve("ask.js").toString(), type, question), environment)
                .run()
                .tail();
    }
}
