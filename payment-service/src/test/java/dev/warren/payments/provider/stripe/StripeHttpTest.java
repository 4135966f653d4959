package dev.warren.payments.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.StripeClient;
import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.StripeException;
import com.stripe.param.PaymentIntentUpdateParams;
import com.stripe.service.PaymentIntentService;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StripeHttpTest {

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final PaymentIntentService intents;
    private volatile Headers headers = new Headers();
    private volatile String form = "";

    StripeHttpTest() throws IOException {
        server.createContext("/v1/payment_intents/pi_1", this::respond);
        server.createContext("/v1/payment_intents/pi_behind_proxy", exchange -> {
            exchange.sendResponseHeaders(502, -1);
            exchange.close();
        });
        server.start();
        intents = StripeClient.builder()
                .setApiKey("rk_test_key")
                .setApiBase("http://127.0.0.1:" + server.getAddress().getPort())
                .setMaxNetworkRetries(0)
                .setHttpClient(new StripeHttp(1_000))
                .build()
                .v1()
                .paymentIntents();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            headers = exchange.getRequestHeaders();
            form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] body = "{\"id\": \"pi_1\", \"description\": \"茶\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_request_has_the_headers_of_the_library_and_its_response_those_of_stripe() throws StripeException {
        var update = PaymentIntentUpdateParams.builder().setDescription("茶").build();

        var intent = StripeApi.write("a-key", key -> intents.update("pi_1", update, key));

        assertThat(form).isEqualTo("description=%E8%8C%B6");
        assertThat(headers.getFirst("Authorization")).isEqualTo("Bearer rk_test_key");
        assertThat(headers.getFirst("Idempotency-Key")).isEqualTo("a-key");
        assertThat(headers.getFirst("Content-Type")).startsWith("application/x-www-form-urlencoded");
        assertThat(headers.getFirst("User-Agent")).startsWith("Stripe/v1 JavaBindings/");
        assertThat(headers).containsKeys("Stripe-Version", "X-Stripe-Client-User-Agent");
        assertThat(intent.getDescription()).isEqualTo("茶");
        assertThat(StripeApi.isReplayed(intent.getLastResponse())).isTrue();
    }

    @Test
    void an_error_without_a_body_is_a_failed_connection() {
        assertThatThrownBy(() -> intents.retrieve("pi_behind_proxy")).isInstanceOf(ApiConnectionException.class);
    }
}
