package dev.warren.edge.gateway;

import io.github.bucket4j.Bucket;
import io.micronaut.http.HttpHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A routing rule of the setting {@code warren.gateway.routes}. Thread-safe. */
final class Rule {

    private record Option(String pattern, String example) {}

    private static final Map<String, Option> OPTIONS = new TreeMap<>(Map.of(
            "to",
            new Option("[\\w.-]+", "stock"),
            "host",
            new Option("[\\w.-]+", "shop.example.com"),
            "path",
            new Option("/[!-~&&[^?#*{]]*", "/files"),
            "header",
            new Option("[\\w-]+:[!-~]+", "X-Beta:yes"),
            "strip",
            new Option("true|false", "true"),
            "per-second",
            new Option("[1-9][0-9]{0,5}", "100"),
            "max-upload",
            new Option("(?i)[1-9][0-9]{0,5}[MGT]B", "500MB")));

    /** For the routes that instances announce. It sets no limit. */
    static final Rule NONE = new Rule(Map.of());

    private final Map<String, String> options;
    private final String prefix;
    private final @Nullable Bucket rateLimit;

    private Rule(Map<String, String> options) {
        this.options = options;
        prefix = options.getOrDefault("path", "").replaceFirst("/+$", "");
        int rate = Integer.parseInt(options.getOrDefault("per-second", "0"));
        rateLimit = rate == 0
                ? null
                : Bucket.builder()
                        .addLimit(limit -> limit.capacity(rate).refillGreedy(rate, Duration.ofSeconds(1)))
                        .withNanosecondPrecision()
                        .build();
    }

    /** @throws IllegalArgumentException if one of them is not a valid rule */
    static List<Rule> all(@Nullable List<String> texts) {
        return texts == null
                ? List.of()
                : texts.stream().filter(it -> !it.isBlank()).map(Rule::of).toList();
    }

    private static Rule of(String text) {
        var options = new HashMap<String, String>();
        for (String pair : text.strip().split("\\s+")) {
            String[] parts = pair.split("=", 2);
            Option option = OPTIONS.get(parts[0]);
            if (option == null) {
                throw refused(
                        text,
                        "has the unknown key %s; the valid keys are %s"
                                .formatted(parts[0], String.join(", ", OPTIONS.keySet())));
            }
            if (parts.length < 2 || !parts[1].matches(option.pattern())) {
                throw refused(
                        text,
                        "has the invalid entry %s; a valid example is %s=%s"
                                .formatted(pair, parts[0], option.example()));
            }
            if (options.put(parts[0], parts[1]) != null) {
                throw refused(text, "has the key %s twice; separate rules with a comma".formatted(parts[0]));
            }
        }
        if (!options.containsKey("to") || Stream.of("host", "path", "header").noneMatch(options::containsKey)) {
            throw refused(
                    text, "must have to= and at least one of host=, path= and header=, as in path=/files to=storage");
        }
        return new Rule(options);
    }

    private static IllegalArgumentException refused(String text, String why) {
        return new IllegalArgumentException("warren.gateway.routes \"%s\" %s".formatted(text.strip(), why));
    }

    /** @param path not decoded */
    boolean matches(String path, HttpHeaders headers) {
        String host = options.get("host");
        String[] header = options.getOrDefault("header", "").split(":", 2);
        return (path.equals(prefix) || path.startsWith(prefix + "/"))
                && (host == null
                        || headers.findFirst(HttpHeaders.HOST)
                                .filter(it ->
                                        it.replaceFirst("\\.?(:\\d+)?$", "").equalsIgnoreCase(host))
                                .isPresent())
                && (header.length < 2 || headers.getAll(header[0]).contains(header[1]));
    }

    String service() {
        return options.getOrDefault("to", "");
    }

    /** Returns the path at the service, for a path that matches. */
    String forwardedPath(String path) {
        String rest = Boolean.parseBoolean(options.get("strip")) ? path.substring(prefix.length()) : path;
        return rest.isEmpty() ? "/" : rest;
    }

    /** Counts a request, and returns false if it exceeds {@code per-second}. */
    boolean tryAcquire() {
        return rateLimit == null || rateLimit.tryConsume(1);
    }

    /** In bytes; 0 if the server's own limit applies. */
    long maxUpload() {
        String size = options.getOrDefault("max-upload", "0MB").toUpperCase(Locale.ROOT);
        int unit = size.length() - 2;
        return Long.parseLong(size.substring(0, unit)) << (20 + 10 * "MGT".indexOf(size.charAt(unit)));
    }
}
