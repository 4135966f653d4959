package dev.warren.system.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.warren.events.ApprovalEvent;
import dev.warren.system.http.Edge;
import dev.warren.system.load.SampleOrders;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** What the commands print about approvers and refusals. */
class ApprovalMessagesTest {

    private static final String REFUSED_ORDER = """
            {"status":"CANCELLED","reason":"BY_CUSTOMER","refusalCode":"out-of-stock","items":[{"sku":"book"}]}""";

    @TempDir
    private Path folder;

    @Test
    void up_has_no_warning_if_the_setting_matches_the_services() throws IOException {
        assertThat(ApproverWarnings.of(List.of(), SystemTopology.SERVICES)).isEmpty();
        assertThat(ApproverWarnings.of(List.of("stock"), List.of(approver("stock"))))
                .isEmpty();
    }

    @Test
    void up_says_why_a_listed_approver_cannot_answer() throws IOException {
        var services =
                List.of(service("fraud", ApprovalEvent.REQUESTED, ""), service("tax", "", ApprovalEvent.GRANTED));

        assertThat(ApproverWarnings.of(List.of("stok", "fraud", "tax"), services))
                .satisfiesExactly(
                        it -> assertThat(it).contains("lists stok", "No service has that name"),
                        it -> assertThat(it).contains("lists fraud", "service.yml must have"),
                        it -> assertThat(it).contains("lists tax", "service.yml must have"));
    }

    @Test
    void up_reads_the_environment_only_if_order_service_does_not_name_its_approvers() throws IOException {
        Function<Edge, List<String>> listed =
                it -> ApproverWarnings.listed(it, Map.of("ORDERS_APPROVALS", "fraud, tax"));

        assertThat(withResponse(200, "{\"items\":[{\"name\":\"stock\"}]}", listed))
                .containsExactly("stock");
        assertThat(withResponse(404, "{}", listed)).containsExactly("fraud", "tax");
        assertThat(withResponse(200, "not JSON", listed)).containsExactly("fraud", "tax");
    }

    @Test
    void watch_shows_the_order_the_approver_and_the_code_of_an_answer() {
        assertThat(new WatchCommand.Lanes(Service.ALL, Ansi.OFF, ZoneOffset.UTC).line("""
                        {"type":"order-approval.refused.v1","source":"/stock","data":
                         {"orderId":"019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80","approver":"stock","code":"out-of-stock"}}"""))
                .matches(" +2a9e4b80 +order-approval.refused.v1  stock  out-of-stock");
    }

    @Test
    void watch_marks_a_cancellation_that_the_customer_did_not_request() {
        assertThat(new WatchCommand.Lanes(Service.ALL, Ansi.OFF, ZoneOffset.UTC).line("""
                        {"type":"order.cancelled.v1","data":{"reason":"BY_CUSTOMER","byStaff":true}}"""))
                .endsWith("BY_CUSTOMER  (by staff, or not approved)");
        assertThat(new WatchCommand.Lanes(Service.ALL, Ansi.OFF, ZoneOffset.UTC).line("""
                        {"type":"order.cancelled.v1","data":{"reason":"BY_STAFF","byStaff":true}}"""))
                .endsWith("  BY_STAFF");
    }

    @Test
    void a_refused_sample_order_is_reported_with_its_article_and_code() {
        assertThatThrownBy(() ->
                        withResponse(200, REFUSED_ORDER, it -> SampleOrders.readUnlessRefused("DEMO_STUCK", it, "7")))
                .hasMessageContainingAll("DEMO_STUCK", "book was not approved: out-of-stock", "/#/orders/7");
    }

    private DescribedService approver(String name) throws IOException {
        return service(name, ApprovalEvent.REQUESTED, ApprovalEvent.GRANTED);
    }

    private DescribedService service(String name, String consumes, String publishes) throws IOException {
        Files.writeString(
                folder.resolve("service.yml"),
                "{name: %s, noun: %1$s, consumes: [%s], publishes: [%s], run: ./it}"
                        .formatted(name, consumes, publishes));
        return DescribedService.in(folder);
    }

    private static <T> T withResponse(int status, String body, Function<Edge, T> client) throws IOException {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/orders/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        try {
            return client.apply(new Edge(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort())));
        } finally {
            server.stop(0);
        }
    }
}
