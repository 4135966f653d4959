package dev.warren.orders;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.Catalogue;
import dev.warren.events.OrderId;
import dev.warren.events.UserEvent;
import dev.warren.local.RunningService;
import dev.warren.local.TestClient;
import dev.warren.local.TestSurroundings;
import dev.warren.messaging.Participant;
import dev.warren.messaging.topology.Definitions;
import dev.warren.orders.http.Bodies;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Turns approvals on and off, starting from the broker definitions and permissions of a release without them. */
@Tag("slow")
class ApprovalRolloutIT {

    private final String brokerUser = "order-service-" + UUID.randomUUID();
    private final Map<String, String> login = Map.of("rabbitmq.username", brokerUser, "rabbitmq.password", "test");

    @AutoClose
    private final RunningOrderService shop =
            new RunningOrderService(0, Map.of(), ApprovalRolloutIT::earlierDefinitions);

    private static String earlierDefinitions(String vhost) {
        var consumed = new HashSet<>(OrderService.PARTICIPANT.consumes());
        consumed.retainAll(Catalogue.names());
        var earlier = new Participant("order-service", "order", consumed).readingJournal();
        return Definitions.of(vhost, List.of(earlier), Catalogue.names(), Set.of());
    }

    @BeforeEach
    void createUser() throws IOException {
        shop.vhost().admin().putUser(brokerUser, "test", "management");
        grant(earlierDefinitions(shop.vhost().name()));
    }

    @AfterEach
    void deleteUser() {
        shop.vhost().admin().deleteUser(brokerUser);
    }

    @Test
    void without_the_setting_the_earlier_definitions_are_enough() {
        try (var service = RunningService.start(shop.properties(), login)) {
            awaitWaitingFor("payment", service.client(), placeWithCredit(service.client()));

            assertThat(service.client().get("/health").json(200).get("status").asText())
                    .isEqualTo("UP");
            assertThat(service.client().get("/orders/approvers").json(200).get("items"))
                    .isEmpty();
        }
    }

    @Test
    void the_setting_needs_the_new_definitions_and_answers_still_count_after_its_removal() throws IOException {
        OrderId order;
        try (var context = start(List.of("stock", "fraud"))) {
            var client =
                    new TestClient(context.getBean(EmbeddedServer.class).start().getURI());
            await().untilAsserted(() -> assertThat(client.get("/health").text()).contains("order-approval.events"));

            String definitions = RunningOrderService.definitions(shop.vhost().name());
            shop.vhost().admin().importDefinitions(TestSurroundings.withoutUsers(definitions));
            grant(definitions);
            order = placeWithCredit(client);
            awaitWaitingFor("approval", client, order);
        }
        shop.publish(new ApprovalEvent.ApprovalGranted(order, "stock"));

        try (var service = RunningService.start(shop.properties(), login)) {
            awaitWaitingFor("payment", service.client(), placeWithCredit(service.client()));
            awaitWaitingFor("approval", service.client(), order);
            shop.publish(new ApprovalEvent.ApprovalGranted(order, "fraud"));
            awaitWaitingFor("payment", service.client(), order);
        }
    }

    @Test
    void a_malformed_setting_stops_the_start() {
        assertThatThrownBy(() -> start("stock;fraud").close()).hasStackTraceContaining("but was \"stock;fraud\"");
    }

    /** Does not wait until the service is ready. */
    private ApplicationContext start(Object approvals) {
        var settings = new HashMap<String, Object>(shop.properties());
        settings.putAll(login);
        settings.put("orders.approvals", approvals);
        return ApplicationContext.run(settings, "test");
    }

    private void grant(String definitions) throws IOException {
        JsonNode rights = new ObjectMapper().readTree(definitions).at("/permissions/0");
        shop.vhost()
                .admin()
                .grant(
                        brokerUser,
                        shop.vhost().name(),
                        rights.get("configure").asText(),
                        rights.get("write").asText(),
                        rights.get("read").asText());
    }

    private OrderId placeWithCredit(TestClient client) {
        var order = OrderId.parse(client.post("/orders", Bodies.anOrder()).id());
        shop.publish(new UserEvent.CreditReserved(order, USER, TOTAL));
        return order;
    }

    private static void awaitWaitingFor(String what, TestClient client, OrderId order) {
        await().until(
                        () -> client.get("/orders/" + order)
                                .json(200)
                                .get("waitingFor")
                                .asText(),
                        what::equals);
    }
}
