package dev.warren.internal.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;

/** What a service expects of the broker, read from its generated definitions. */
record Topology(JsonNode definitions) {
    private static final ObjectMapper JSON = new ObjectMapper();

    static Topology of(Deployment deployment) throws JsonProcessingException {
        return new Topology(JSON.readTree(deployment.definitions()));
    }

    List<String> exchanges() {
        return definitions.path("exchanges").findValuesAsText("name");
    }

    List<String> queues() {
        return definitions.path("queues").findValuesAsText("name");
    }

    JsonNode bindings() {
        return definitions.path("bindings");
    }

    /** Returns whether the service uses a permission, such as {@code write}, on an exchange or a queue. */
    boolean needs(String permission, String name) {
        return matches(definitions.path("permissions").path(0).path(permission), name);
    }

    /** Returns the arguments that give a queue the expected behaviour, including what its generated policy sets. */
    JsonNode arguments(String queue) {
        ObjectNode arguments = JsonNodeFactory.instance.objectNode();
        for (JsonNode policy : definitions.path("policies")) {
            if (matches(policy.path("pattern"), queue)) {
                policy.path("definition").properties().forEach(it -> arguments.set("x-" + it.getKey(), it.getValue()));
            }
        }
        for (JsonNode declared : definitions.path("queues")) {
            if (declared.path("name").asText().equals(queue)) {
                declared.path("arguments").properties().forEach(it -> arguments.set(it.getKey(), it.getValue()));
            }
        }
        return arguments;
    }

    static boolean matches(JsonNode pattern, String name) {
        return Pattern.compile(pattern.asText()).matcher(name).find();
    }
}
