package dev.warren.system.documents;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.documents.EveryField.Body;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the OpenAPI document allows the services take, and what it does not allow they refuse: every field of every body. */
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST)
@Tag("slow")
class EveryFieldIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** A schema cannot state that these are optional only with a price list, or in a free order. */
    private static final List<String> REQUIRED_HERE = List.of("/unitPrice left out", "/paymentMethod left out");

    @Test
    void a_field_left_out_null_at_its_limits_and_beyond_is_taken_or_refused_as_documented(Rig system) throws Exception {
        String edge = "http://127.0.0.1:" + system.service("order-service").port();
        String user = system.edge("user-service")
                .post("/users", Orders.user("Ada", "ada@example.org", "1000.00"))
                .expect(201)
                .get("id")
                .asText();
        var answers = new SoftAssertions();
        try (HttpClient http = HttpClient.newHttpClient()) {
            var contract = new Contract(JSON.readTree(send(
                            http,
                            HttpRequest.newBuilder(URI.create(edge + "/openapi"))
                                    .header("Accept", "application/json"))
                    .body()));
            for (Operation operation : contract.operations()) {
                if (operation.body().isEmpty()) {
                    continue;
                }
                String schema = operation.body().get();
                URI path = URI.create(
                        edge + operation.path().replace("{number}", "1").replaceAll("\\{\\w+}", user));
                for (Body body : new EveryField(contract).of(schema)) {
                    int status = send(
                                    http,
                                    HttpRequest.newBuilder(path)
                                            .header("Content-Type", "application/json")
                                            .header(
                                                    "Idempotency-Key",
                                                    UUID.randomUUID().toString())
                                            .method(
                                                    operation.method(),
                                                    BodyPublishers.ofString(
                                                            body.json().toString())))
                            .statusCode();
                    boolean isAllowed = contract.isValid(schema, body.json())
                            && REQUIRED_HERE.stream().noneMatch(body.what()::endsWith);
                    answers.assertThat(status)
                            .as("%s with %s: %s", operation, body.what(), body.json())
                            .matches(
                                    it -> isAllowed ? it != 400 && it < 500 : it >= 400 && it < 500,
                                    isAllowed ? "allowed" : "not allowed");
                }
            }
        } finally {
            ContractIT.restore(system);
        }
        answers.assertAll();
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
