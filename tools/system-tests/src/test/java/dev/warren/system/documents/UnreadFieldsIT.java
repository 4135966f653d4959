package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No request does more than it says. Each operation that changes something is called at each service's port. */
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST_BUT_ONE)
@Tag("slow")
@NullMarked
class UnreadFieldsIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Valid parameters that select nothing, for the operations that do not take an ID. */
    private static final Map<String, String> QUERIES = Map.of(
            "POST /dead-letters/redrive", "?type=unused.type.v1",
            "DELETE /dead-letters/{id}", "?reason=test",
            "POST /notifications/failed/resend", "?from=2020-01-01T00:00:00Z&dryRun=true",
            "POST /orders/waiting/resend", "?cause=CREDIT",
            "DELETE /prices", "?sku=unlisted");

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Rig system;
    private final Contract contract = new Contract(Yaml.read(UnreadFieldsIT.class.getResource("/openapi.yaml")));
    private final List<Operation> operations = contract.operations().stream()
            .filter(it -> !it.method().equals("GET"))
            .toList();

    UnreadFieldsIT(Rig system) {
        this.system = system;
    }

    @Test
    void an_unknown_field_is_refused_in_every_object_of_every_body() throws Exception {
        var responses = new SoftAssertions();
        for (ServiceProcess service : system.services()) {
            for (Operation operation : operations) {
                JsonNode example = example(operation);
                for (String pointer : objectsIn(example, "").toList()) {
                    JsonNode body = example.deepCopy();
                    ((ObjectNode) body.at(pointer)).put("surplus", 1);
                    var response = send(service, operation, body.toString());
                    responses
                            .assertThat(response.statusCode() + " " + response.body())
                            .as("%s at %s with %s", operation, service.name(), body)
                            .startsWith("400 ")
                            .contains("UNKNOWN_FIELD", "surplus");
                }
            }
        }
        assertThat(operations).hasSizeGreaterThan(25);
        responses.assertAll();
    }

    @Test
    void an_operation_without_fields_accepts_an_empty_body_and_an_empty_object() throws Exception {
        var withoutFields =
                operations.stream().filter(it -> it.body().isEmpty()).toList();
        var responses = new SoftAssertions();
        for (ServiceProcess service : system.services()) {
            for (Operation operation : withoutFields) {
                for (String body : List.of("", "{}")) {
                    var response = send(service, operation, body);
                    // Only the controller can tell that the ID is unknown.
                    responses
                            .assertThat(response.statusCode())
                            .as("%s at %s with '%s': %s", operation, service.name(), body, response.body())
                            .isIn(200, 202, 204, 404);
                }
            }
        }
        assertThat(withoutFields).map(Operation::toString).contains("POST /orders/{id}/resend");
        responses.assertAll();
    }

    private JsonNode example(Operation operation) {
        return operation
                .body()
                .map(schema -> contract.schema(schema).at("/examples/0"))
                .filter(JsonNode::isObject)
                .orElseGet(JSON::createObjectNode);
    }

    private static Stream<String> objectsIn(JsonNode node, String pointer) {
        if (node.isArray()) {
            return objectsIn(node.path(0), pointer + "/0");
        }
        return node.isObject()
                ? Stream.concat(
                        Stream.of(pointer),
                        node.propertyStream().flatMap(it -> objectsIn(it.getValue(), pointer + "/" + it.getKey())))
                : Stream.empty();
    }

    private HttpResponse<String> send(ServiceProcess service, Operation operation, String body)
            throws IOException, InterruptedException {
        String path = operation
                .path()
                .replace("{id}", UUID.randomUUID().toString())
                .replace("{name}", "unused")
                .replace("{number}", "1");
        var uri = URI.create(
                "http://127.0.0.1:" + service.port() + path + QUERIES.getOrDefault(operation.toString(), ""));
        return http.send(
                HttpRequest.newBuilder(uri)
                        .header("Content-Type", "application/json")
                        .method(operation.method(), BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
