package dev.warren.versions.differential;

import static java.util.stream.Collectors.joining;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** Generates the source of event classes. No sample value is null, zero or false, so a lost one can be recognized. */
record Payloads(Random random) {
    static final OffsetDateTime TIME = OffsetDateTime.parse("2027-01-01T08:00+05:45");

    private static final List<String> NAMES = List.of(
            "orderNumber", "eTag", "xOffset", "URL", "orderID", "a1", "line2Text", "legacy_code", "größe", "iOSVersion");

    private static final List<List<String>> TYPES_AND_SAMPLES = List.of(
            List.of("String", "\"Zoë \\\"1\\\"\""),
            List.of("int", "-7"),
            List.of("long", "9007199254740993L"),
            List.of("double", "0.1 + 0.2"),
            List.of("BigDecimal", "new BigDecimal(\"12345678901234567890.10\")"),
            List.of("BigInteger", "BigInteger.TEN.pow(30)"),
            List.of("Speed", "Speed.NEXT_DAY"),
            List.of("Map<Speed, Long>", "Map.of(Speed.NEXT_DAY, 3L)"),
            List.of("Instant", "Instant.parse(\"2027-03-28T01:30:00.123456789Z\")"),
            List.of("OffsetDateTime", "OffsetDateTime.parse(\"%s\")".formatted(TIME)),
            List.of("LocalDate", "LocalDate.of(2028, 2, 29)"),
            List.of("Month", "Month.MARCH"),
            List.of("YearMonth", "YearMonth.of(2027, 12)"),
            List.of("Duration", "Duration.ofMillis(90_500)"),
            List.of("Date", "new Date(1_800_000_000_000L)"));

    static final String SHARED = """
            public enum Speed { NEXT_DAY; @Override public String toString() { return "Next day"; } }
            """;

    private enum Shape {
        RECORD,
        BEAN,
        IMMUTABLE,
        PUBLIC_FIELDS
    }

    private record Property(String type, String name, String sample) {
        /** Names the accessors as Lombok does. */
        String accessors(Shape shape) {
            boolean isFlag = name.startsWith("is");
            String stem = isFlag ? name.substring(2) : Character.toUpperCase(name.charAt(0)) + name.substring(1);
            String getter = "public %s %s%s() { return %s; }".formatted(type, isFlag ? "is" : "get", stem, name);
            return switch (shape) {
                case RECORD -> "";
                case PUBLIC_FIELDS -> "public %s %s;".formatted(type, name);
                case IMMUTABLE -> "private final %s %s; %s".formatted(type, name, getter);
                case BEAN -> "private %1$s %2$s; %3$s public void set%4$s(%1$s it) { %2$s = it; }"
                        .formatted(type, name, getter, stem);
            };
        }
    }

    /** Returns a class with a method {@code sample()}, and the classes of its parts. */
    String event(String name) {
        var properties = new ArrayList<>(List.of(new Property("String", "id", "\"one\"")));
        properties.addAll(properties());
        if (random.nextBoolean()) {
            return source(name, properties);
        }
        String part = name + "Part";
        properties.add(new Property("List<" + part + ">", "lineItems", "List.of(%s.sample())".formatted(part)));
        return source(name, properties) + source(part, properties());
    }

    private List<Property> properties() {
        var names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        var properties = new ArrayList<Property>();
        for (String name : names.subList(0, 3)) {
            List<String> type = TYPES_AND_SAMPLES.get(random.nextInt(TYPES_AND_SAMPLES.size()));
            properties.add(new Property(type.getFirst(), name, type.getLast()));
        }
        if (random.nextInt(4) == 0) {
            properties.add(new Property("boolean", "isPaid", "true"));
        }
        return properties;
    }

    private String source(String name, List<Property> properties) {
        Shape shape = Shape.values()[random.nextInt(Shape.values().length)];
        String parameters = join(properties, ", ", it -> it.type() + " " + it.name());
        boolean hasConstructor = shape == Shape.RECORD || shape == Shape.IMMUTABLE;
        String sample = hasConstructor
                ? "return new %s(%s);".formatted(name, join(properties, ", ", Property::sample))
                : "var it = new %s(); %s return it;"
                        .formatted(name, join(properties, " ", it -> "it.%s = %s;".formatted(it.name(), it.sample())));
        String constructor = "public %s(%s) { %s }"
                .formatted(name, parameters, join(properties, " ", it -> "this.%1$s = %1$s;".formatted(it.name())));
        return """
                public static %s {
                    %s
                    %s
                    public static %s sample() { %s }
                    @Override public String toString() { return %s; }
                }
                """.formatted(
                        shape == Shape.RECORD ? "record %s(%s)".formatted(name, parameters) : "class " + name,
                        join(properties, " ", it -> it.accessors(shape)),
                        shape == Shape.IMMUTABLE ? constructor : "",
                        name,
                        sample,
                        join(properties, " + ", it -> "\"%1$s=\" + %1$s + \";\"".formatted(it.name())));
    }

    private static String join(List<Property> properties, String separator, Function<Property, String> text) {
        return properties.stream().map(text).collect(joining(separator));
    }
}
