package dev.warren.internal.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The values that a queue gets from its arguments, from the policy that wins and from the operator policy that wins. */
final class QueueSettings {

    /** @param source such as {@code the operator policy limits} */
    record Value(String key, JsonNode value, String source) {
        @Override
        public String toString() {
            return "%s = %s from %s".formatted(key, value.asText(), source);
        }
    }

    private final List<Value> values = new ArrayList<>();
    private final String queue;
    private final String type;

    QueueSettings(String queue, JsonNode arguments, String type) {
        this.queue = queue;
        this.type = type;
        arguments.properties().stream()
                .filter(it -> it.getKey().startsWith("x-"))
                .forEach(it -> values.add(new Value(it.getKey().substring(2), it.getValue(), "the queue's arguments")));
    }

    /** Adds the matching policy with the highest priority. Of several, RabbitMQ picks any, so all of them count. */
    void apply(String kind, JsonNode policies) {
        var matching = new ArrayList<JsonNode>();
        for (JsonNode policy : policies) {
            String target = policy.path("apply-to").asText("all");
            if (List.of("all", "queues", type + "_queues").contains(target)
                    && Topology.matches(policy.path("pattern"), queue)) {
                matching.add(policy);
            }
        }
        long highest =
                matching.stream().mapToLong(QueueSettings::priority).max().orElse(0);
        for (JsonNode policy : matching) {
            if (priority(policy) == highest) {
                String source = "the %s %s".formatted(kind, policy.path("name").asText());
                policy.path("definition")
                        .properties()
                        .forEach(it -> values.add(new Value(it.getKey(), it.getValue(), source)));
            }
        }
    }

    private static long priority(JsonNode policy) {
        return policy.path("priority").asLong();
    }

    boolean isQuorum() {
        return type.equals("quorum");
    }

    List<Value> all(String key) {
        return values.stream().filter(it -> it.key().equals(key)).toList();
    }

    /** Of several numbers, RabbitMQ applies the lowest. */
    Optional<Value> lowest(String key) {
        return all(key).stream().min(Comparator.comparingLong(it -> it.value().asLong()));
    }
}
