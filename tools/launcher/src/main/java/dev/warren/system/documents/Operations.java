package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds to each operation what its code does not state: its tag, shared parameters, and error responses. */
final class Operations {

    private static final String PARAMETERS = "#/components/parameters/";
    private static final String RESPONSES = "#/components/responses/";

    private final ObjectNode document;
    private final JsonNode parameters;
    private final Set<String> ids = new HashSet<>();

    Operations(ObjectNode document) {
        this.document = document;
        this.parameters = document.at("/components/parameters");
    }

    void complete() {
        document.at("/components/responses").forEach(response -> asProblem((ObjectNode) response));
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (JsonNode operation : path.getValue()) {
                complete(path.getKey(), (ObjectNode) operation);
            }
        }
    }

    private void complete(String path, ObjectNode operation) {
        String id = operation.path("operationId").asText();
        if (!ids.add(id)) {
            throw new IllegalStateException(
                    "%s has the operation ID \"%s\", which is already in use. Rename its controller method"
                            .formatted(path, id));
        }
        if (operation.path("summary").equals(operation.path("description"))) {
            operation.remove("description");
        }
        operation.putArray("tags").add(tag(path));
        share(operation);
        failures(path, operation).forEach((status, name) -> {
            ObjectNode responses = operation.withObject("/responses");
            if (!responses.has(status)) {
                responses.putObject(status).put("$ref", RESPONSES + name);
            }
        });
        for (Map.Entry<String, JsonNode> response : operation.get("responses").properties()) {
            describe(response.getKey(), (ObjectNode) response.getValue());
        }
        OpenApi.sort(operation.withObject("/responses"));
    }

    private String tag(String path) {
        String first = path.split("/")[1].replace('-', ' ');
        String tag = first.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + first.substring(1);
        for (JsonNode known : document.get("tags")) {
            if (known.get("name").asText().equals(tag)) {
                return tag;
            }
        }
        return Set.of("openapi", "asyncapi", "schemas").contains(first) ? "Documents" : "Management";
    }

    private void share(ObjectNode operation) {
        ArrayNode own = JsonNodeFactory.instance.arrayNode();
        for (JsonNode parameter : operation.path("parameters")) {
            String name = parameter.get("name").asText();
            if (parameter.at("/schema/$ref").asText().endsWith("/PageRequest")) {
                own.addObject().put("$ref", PARAMETERS + "limit");
                own.addObject().put("$ref", PARAMETERS + "cursor");
            } else if (parameters.has(name) && isRequired(parameter) && !isRequired(parameters.get(name))) {
                // A reference cannot override that.
                own.add(parameters.get(name).<ObjectNode>deepCopy().put("required", true));
            } else if (parameters.has(name)) {
                own.addObject().put("$ref", PARAMETERS + name);
            } else {
                own.add(plain((ObjectNode) parameter));
            }
        }
        if (own.isEmpty()) {
            operation.remove("parameters");
        } else {
            operation.set("parameters", own);
        }
    }

    private static boolean isRequired(JsonNode parameter) {
        return parameter.path("required").asBoolean();
    }

    /** An omitted query parameter is not null, and one with a default is optional. */
    private static ObjectNode plain(ObjectNode parameter) {
        ObjectNode schema = parameter.withObject("/schema");
        schema.remove("nullable");
        if (schema.has("default")) {
            parameter.remove("required");
        }
        return parameter;
    }

    private static Map<String, String> failures(String path, ObjectNode operation) {
        // Even an open operation refuses an unknown parameter, an invalid token and a token with a narrow role.
        var failures = new TreeMap<>(Map.of(
                "400", "BadRequest",
                "401", "Unauthorized",
                "403", "Forbidden",
                "406", "NotAcceptable",
                "429", "TooManyRequests",
                "431", "HeadersTooLarge",
                "500", "Internal",
                "502", "BadGateway",
                "503", "Unavailable",
                "504", "GatewayTimeout"));
        if (path.contains("{")) {
            failures.put("404", "NotFound");
        }
        if (operation.has("requestBody")) {
            failures.put("413", "BodyTooLarge");
            failures.put("415", "UnsupportedMediaType");
        }
        return failures;
    }

    private static void describe(String status, ObjectNode response) {
        for (Map.Entry<String, JsonNode> header : response.path("headers").properties()) {
            ((ObjectNode) header.getValue()).removeAll().put("$ref", "#/components/headers/" + header.getKey());
        }
        if (status.charAt(0) >= '4') {
            asProblem(response);
        } else if (response.path("description").asText().endsWith(" 200 response")) {
            response.put("description", "The request succeeded.");
        }
    }

    private static void asProblem(ObjectNode response) {
        if (!response.has("content") && !response.has("$ref")) {
            response.withObject("/content")
                    .withObject("/application~1problem+json")
                    .putObject("schema")
                    .put("$ref", Schemas.PREFIX + "Problem");
        }
    }
}
