package dev.warren.local.internal.files;

import java.util.List;

/** The application headers that a fixture keeps. Each is an attribute there, and such a name cannot have hyphens. */
public final class RecordedHeaders {

    public static final List<String> NAMES = List.of("order-fulfilled", "order-refusal-code");

    private RecordedHeaders() {}

    public static String attribute(String header) {
        return header.replace("-", "");
    }

    /** Returns the name of the AMQP header for any attribute of a fixture's event. */
    public static String header(String attribute) {
        return NAMES.stream()
                .filter(it -> attribute(it).equals(attribute))
                .findFirst()
                .orElse("cloudEvents:" + attribute);
    }
}
