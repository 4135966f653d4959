package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Response;
import com.sun.net.httpserver.HttpServer;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.proxy.Caddy;
import dev.warren.system.proxy.Nginx;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The live page through a real nginx that was told where the service is and nothing else, and pages that are not the service's. */
@OnThePage
@Tag("slow")
class BehindProxyIT {

    private static Rig system;

    @BeforeAll
    static void start(Rig rig) throws IOException {
        system = rig;
        // The services that other tests have added and stopped would keep the shop from being healthy.
        Edge shop = rig.edge("order-service");
        for (String name : shop.read("/page/api/added").findValuesAsText("name")) {
            shop.delete("/page/api/added/" + name).expect(204);
        }
    }

    @ParameterizedTest
    @CsvSource({"/, http://127.0.0.1:8080", "/warren/, http://127.0.0.1:8080/"})
    void the_page_shows_what_happens_and_places_orders(String path, String service) {
        var door = system.service("order-service");
        try (var nginx = new Nginx("location %s { proxy_pass %s; }".formatted(path, service), door.port());
                var visit = Chromium.visit(door, Chromium.calmDesktop())) {
            visit.page().navigate(nginx.uri() + path);

            visit.sees("connection", "Connected");
            visit.page().getByLabel("Scenario").selectOption("pm_card_visa");
            visit.button("Place 1").click();
            assertThat(visit.stage("CONFIRMED")).containsText(Pattern.compile("Confirmed [1-9]"));
            visit.page().locator(".latest a").first().click();
            visit.sees("Order confirmed");
            visit.open("#/services");
            visit.sees("Healthy");
            visit.screenshot("proxy" + path.replace("/", "-"));
            assertThat(visit.complaints()).isEmpty();
        }
    }

    @Test
    void behind_the_production_proxy_it_asks_each_service_by_name_for_its_health(@TempDir Path folder)
            throws IOException {
        var ports = system.names().stream()
                .collect(toMap(name -> name, name -> system.service(name).port()));
        try (var caddy = new Caddy(ports, "", folder);
                var visit = Chromium.visit(system.service("order-service"), Chromium.calmDesktop())) {
            Response health = visit.page()
                    .waitForResponse(
                            caddy.uri("/services/user-service/health").toString(),
                            () -> visit.page().navigate(caddy.uri("/#/services").toString()));

            assertThat(health.status()).isEqualTo(200);
            visit.sees("Healthy");
        }
    }

    /** Such a request needs no leave of the service: it is carried out before the browser keeps its answer from the page. */
    @Test
    void a_strange_page_cancels_no_order_and_reads_none() throws Exception {
        var door = system.service("order-service");
        Edge edge = door.edge();
        String user = system.edge("user-service")
                .post("/users", Orders.user("Ada", "ada@example.com", "100.00"))
                .expect(201)
                .get("id")
                .asText();
        String order = edge.post("/orders", Orders.order(user, "book", 1, "12.50", "pm_card_slow"))
                .expect(202)
                .get("id")
                .asText();
        var stranger = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        stranger.createContext("/", call -> {
            call.getResponseHeaders().set("Content-Type", "text/html");
            call.sendResponseHeaders(200, 0);
            call.close();
        });
        stranger.start();
        try (var visit = Chromium.visit(door, new NewContextOptions())) {
            visit.page()
                    .navigate("http://" + Chromium.FOREIGN_HOST + ":"
                            + stranger.getAddress().getPort());

            Response refused = visit.page()
                    .waitForResponse(
                            Pattern.compile(".*/cancel"),
                            () -> visit.page()
                                    .evaluate(
                                            "url => fetch(url, {method: 'POST', mode: 'no-cors'}).catch(String)",
                                            "http://127.0.0.1:%s/orders/%s/cancel".formatted(door.port(), order)));

            assertThat(refused.status()).isEqualTo(403);
            assertThat(edge.get("/orders/" + order).expect(200).get("status").asText())
                    .isNotEqualTo("CANCELLED");
            assertThat((String) visit.page()
                            .evaluate(
                                    "url => fetch(url).then(it => it.text()).catch(String)",
                                    "http://127.0.0.1:%s/orders/%s".formatted(door.port(), order)))
                    .contains("Failed to fetch");
        } finally {
            stranger.stop(0);
        }
    }
}
