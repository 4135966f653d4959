package dev.warren.system.bench.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.DoubleStream;

/** Summarizes samples. */
public final class Median {

    private Median() {}

    /** Returns the middle value, or the mean of the two middle values. */
    public static double of(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalArgumentException("Cannot compute a median without values");
        }
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Returns the median of each figure in trees of the same shape. */
    public static ObjectNode of(List<? extends JsonNode> samples) {
        ObjectNode medians = JsonNodeFactory.instance.objectNode();
        samples.getFirst().forEachEntry((name, first) -> {
            List<JsonNode> values = samples.stream().map(it -> it.get(name)).toList();
            if (first.isObject()) {
                medians.set(name, of(values));
            } else {
                medians.put(name, of(values.stream().mapToDouble(JsonNode::asDouble)));
            }
        });
        return medians;
    }
}
