package dev.warren.versions.differential;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One event class with its listeners and queues. */
record Scenario(String name, Layout layout, Rule rule, String payload) {

    enum Layout {
        ONE_QUEUE,
        TWO_QUEUES_OF_ONE_LISTENER,
        TWO_LISTENERS_WITH_A_QUEUE_EACH,
        ANONYMOUS_QUEUE,
        /** The publisher moves too, so Warren writes the message and sends it through its own exchange. */
        MOVED_PUBLISHER
    }

    /** The numbers of rules and layouts have no common factor, so every pair occurs before one is repeated. */
    static List<Scenario> generate(int count, long seed) {
        var payloads = new Payloads(new Random(seed));
        return IntStream.range(0, count)
                .mapToObj(i -> new Scenario(
                        "Event" + i,
                        Layout.values()[i % Layout.values().length],
                        Rule.values()[i % Rule.values().length],
                        payloads.event("Event" + i)))
                .toList();
    }

    String type() {
        return "%s.%s.v1".formatted(layout == Layout.MOVED_PUBLISHER ? "moved" : "other", name.toLowerCase(Locale.ROOT));
    }

    /** Returns the names of the queue beans of each listener. */
    List<List<String>> listeners() {
        return switch (layout) {
            case ONE_QUEUE, ANONYMOUS_QUEUE, MOVED_PUBLISHER -> List.of(List.of("a" + name));
            case TWO_QUEUES_OF_ONE_LISTENER -> List.of(List.of("a" + name, "b" + name));
            case TWO_LISTENERS_WITH_A_QUEUE_EACH -> List.of(List.of("a" + name), List.of("b" + name));
        };
    }

    List<String> queues() {
        return listeners().stream().flatMap(List::stream).toList();
    }

    /** Returns the source of an annotation's attribute {@code queues}. */
    String attribute(List<String> queues) {
        String form = layout == Layout.ANONYMOUS_QUEUE ? "\"#{%s.name}\"" : "\"%s\"";
        return queues.stream().map(form::formatted).collect(Collectors.joining(", ", "queues = {", "}"));
    }
}
