package dev.warren.payments.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.fixtures.AccessMatrix;
import dev.warren.fixtures.AccessMatrix.Owners;
import dev.warren.fixtures.DocumentedAccess;
import dev.warren.local.TestClient;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.local.stripe.Webhooks;
import dev.warren.payments.Infrastructure;
import dev.warren.payments.storage.Payments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.yaml.snakeyaml.Yaml;

/** Who may do what. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AccessIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startSecuredService();

    @Test
    void a_card_number_is_refused_as_another_method() throws Exception {
        var ada = new UserId(UUID.randomUUID());
        String payment = paymentOf(Infrastructure.newOrder(), ada);

        var answer = new TestClient(service.uri())
                .send(
                        "PUT",
                        "/payments/%s/method".formatted(payment),
                        "{\"paymentMethod\":\"4242424242424242\"}",
                        "Authorization",
                        "Bearer " + TestTokens.operator());

        assertThat(answer.problem(400, "INVALID_VALUE").toString())
                .contains("is a card number")
                .doesNotContain("42424242");
    }

    @Test
    void everybody_may_do_what_the_matrix_says_and_nothing_else() throws Exception {
        var ada = new UserId(UUID.randomUUID());
        var bob = new UserId(UUID.randomUUID());
        var adasOrder = Infrastructure.newOrder();
        var owners = new Owners(
                ada.toString(), paymentOf(adasOrder, ada), bob.toString(), paymentOf(Infrastructure.newOrder(), bob));

        assertThat(new AccessMatrix(service.uri(), owners)
                        .ownList("GET /payments")
                        .andReaders()
                        .andSupport()
                        .ownFilter("GET /payments?orderId=" + adasOrder)
                        .andReaders()
                        .ownFilter("GET /payments?userId=" + ada)
                        .andReaders()
                        .ownList("GET /payments?from=2020-01-01")
                        .andReaders()
                        .operators("GET /payments/export?from=2020-01-01&to=2020-01-31", null)
                        .andReaders()
                        .owners("GET /payments/{id}", 200, null)
                        .andReaders()
                        .andSupport()
                        .owners("PUT /payments/{id}/method", 409, "{\"paymentMethod\":\"pm_other\"}")
                        .operators("GET /payments/refunds", null)
                        .andSupport()
                        .andReaders()
                        .operators("POST /payments/{id}/refunds", "{}")
                        .operators("POST /payments/{id}/retry", "")
                        .operators("POST /payments/{id}/repaid", "")
                        .operators("POST /payments/{id}/decisions", "{}")
                        .socket("GET /page/api/reversals?orders=" + adasOrder)
                        .andSupport()
                        .operators("GET /page/api/provider", null)
                        .andSupport()
                        .operators("GET /simulated-provider", null)
                        .operators("PUT /simulated-provider", "{}")
                        .violations(service.routes()))
                .isEmpty();
    }

    @Test
    void a_customer_learns_only_of_the_refunds_of_their_own_orders() throws Exception {
        var ada = new UserId(UUID.randomUUID());
        var order = Infrastructure.newOrder();
        String path = "/page/api/reversals?orders=" + order + "," + Infrastructure.newOrder();
        var client = new TestClient(service.uri());
        client.post(
                        "/payments/" + paymentOf(order, ada) + "/refunds",
                        "{}",
                        "Authorization",
                        "Bearer " + TestTokens.operator(),
                        "Idempotency-Key",
                        "all")
                .json(202);

        assertThat(client.get(path, "Authorization", "Bearer " + TestTokens.customer(ada.toString()))
                        .text())
                .isEqualTo("{\"%s\":\"REFUNDED\"}".formatted(order));
        assertThat(client.get(
                                path,
                                "Authorization",
                                "Bearer "
                                        + TestTokens.customer(UUID.randomUUID().toString()))
                        .text())
                .isEqualTo("{}");
    }

    @Test
    void only_staff_see_who_refunded() throws Exception {
        var ada = new UserId(UUID.randomUUID());
        String payment = "/payments/" + paymentOf(Infrastructure.newOrder(), ada);
        service.client()
                .post(payment + "/refunds", "{}", "Authorization", "Bearer " + TestTokens.operator("olga"))
                .json(202);
        BiFunction<String, String, String> read = (path, token) ->
                service.client().get(path, "Authorization", "Bearer " + token).text();

        for (String path : List.of(payment, "/payments", "/payments/refunds")) {
            assertThat(read.apply(path, TestTokens.support())).contains("\"requestedBy\":\"olga\"");
            assertThat(read.apply(path, TestTokens.reader()))
                    .contains("refund-")
                    .doesNotContain("olga");
            assertThat(read.apply(path, TestTokens.customer(ada.toString()))).doesNotContain("olga");
        }
    }

    @Test
    void a_secured_service_does_not_start_with_an_empty_provider() {
        var settings = new HashMap<>(RunningService.SECURED);
        settings.put("payments.provider", "");

        assertThatThrownBy(() -> surroundings.startService(settings)).hasStackTraceContaining("PROVIDER_NOT_CHOSEN");
    }

    @Test
    void only_the_owner_and_operators_receive_the_client_secret() throws Exception {
        try (var stripe = new StripeStandIn();
                var withStripe = new Infrastructure()) {
            var settings = new HashMap<>(RunningService.SECURED);
            settings.put("payments.provider", "stripe");
            settings.put("payments.stripe.key", StripeGate.KEY);
            settings.put("payments.stripe.webhook-secret", Webhooks.SECRET);
            settings.put("payments.stripe.return-url", "https://shop.example/back");
            settings.put("payments.stripe.url", stripe.uri().toString());
            RunningService payments = withStripe.startService(settings);
            var owner = new UserId(UUID.randomUUID());
            var order = Infrastructure.newOrder();
            withStripe.requestPayment(order, owner, "pm_multibanco");
            String path = "/payments/"
                    + await().until(
                                    () -> payments.bean(Payments.class)
                                            .ofOrder(order.value(), Optional.empty())
                                            .filter(it -> it.action() != null),
                                    Optional::isPresent)
                            .orElseThrow()
                            .id();
            BiFunction<String, String, String> read = (target, token) -> payments.client()
                    .get(target, "Authorization", "Bearer " + token)
                    .json(200)
                    .toString();

            assertThat(read.apply("/page/api/provider", TestTokens.support())).isEqualTo("{\"simulated\":false}");
            assertThat(read.apply(path, TestTokens.customer(owner.toString()))).contains("_secret_");
            assertThat(read.apply(path, TestTokens.operator())).contains("_secret_");
            assertThat(read.apply(path, TestTokens.support()))
                    .contains("AUTHENTICATE")
                    .doesNotContain("_secret_");
            assertThat(read.apply(path, TestTokens.reader()))
                    .contains("AUTHENTICATE", "\"actionUrl\":null", "\"clientSecret\":null");
            assertThat(read.apply("/payments", TestTokens.operator()))
                    .contains("AUTHENTICATE")
                    .doesNotContain("_secret_");
        }
    }

    private String paymentOf(OrderId order, UserId user) throws Exception {
        surroundings.requestPayment(order, user, "pm_card_visa");
        await().until(() -> surroundings.eventsAbout(order).count() == 1);
        return service.bean(Payments.class)
                .ofOrder(order.value(), Optional.empty())
                .orElseThrow()
                .id()
                .toString();
    }

    @Test
    void the_openapi_document_states_who_is_admitted() throws Exception {
        Object document =
                new Yaml().load(Files.readString(Path.of("../order-service/src/main/resources/openapi.yaml")));

        assertThat(new DocumentedAccess(service.uri(), service.routes()).violations(document))
                .isEmpty();
    }
}
