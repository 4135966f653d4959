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

/** A route by the operator: which requests, to which service, and how many and how large. Thread-safe. */
final class Rule {

    private record Word(String form, String example) {}

    private static final Map<String, Word> WORDS = new TreeMap<>(Map.of(
            "to",
            new Word("[\\w.-]+", "stock"),
            "host",
            new Word("[\\w.-]+", "shop.example.com"),
            "path",
            new Word("/[!-~&&[^?#*{]]*", "/files"),
            "header",
            new Word("[\\w-]+:[!-~]+", "X-Beta:yes"),
            "strip",
            new Word("true|false", "true"),
            "per-second",
            new Word("[1-9][0-9]{0,5}", "100"),
            "max-upload",
            new Word("(?i)[1-9][0-9]{0,5}[MGT]B", "500MB")));

    /** Of what instances announce: it sets no limit. */
    static final Rule NONE = new Rule(Map.of());

    private final Map<String, String> words;
    private final String prefix;
    private final @Nullable Bucket allowance;

    private Rule(Map<String, String> words) {
        this.words = words;
        prefix = words.getOrDefault("path", "").replaceFirst("/+$", "");
        int rate = Integer.parseInt(words.getOrDefault("per-second", "0"));
        allowance = rate == 0
                ? null
                : Bucket.builder()
                        .addLimit(limit -> limit.capacity(rate).refillGreedy(rate, Duration.ofSeconds(1)))
                        .withNanosecondPrecision()
                        .build();
    }

    /** @throws IllegalArgumentException if one of them is no rule */
    static List<Rule> all(@Nullable List<String> texts) {
        return texts == null
                ? List.of()
                : texts.stream().filter(it -> !it.isBlank()).map(Rule::of).toList();
    }

    private static Rule of(String text) {
        var words = new HashMap<String, String>();
        for (String pair : text.strip().split("\\s+")) {
            String[] parts = pair.split("=", 2);
            Word word = WORDS.get(parts[0]);
            if (word == null) {
                throw refused(
                        text,
                        "has the unknown key %s; the valid keys are %s"
                                .formatted(parts[0], String.join(", ", WORDS.keySet())));
            }
            if (parts.length < 2 || !parts[1].matches(word.form())) {
                throw refused(
                        text,
                        "has the invalid entry %s; a valid example is %s=%s".formatted(pair, parts[0], word.example()));
            }
            if (words.put(parts[0], parts[1]) != null) {
                throw refused(text, "has the key %s twice; separate rules with a comma".formatted(parts[0]));
            }
        }
        if (!words.containsKey("to") || Stream.of("host", "path", "header").noneMatch(words::containsKey)) {
            throw refused(
                    text, "must have to= and at least one of host=, path= and header=, as in path=/files to=storage");
        }
        return new Rule(words);
    }

    private static IllegalArgumentException refused(String text, String why) {
        return new IllegalArgumentException("warren.gateway.routes \"%s\" %s".formatted(text.strip(), why));
    }

    /** @param path not decoded */
    boolean matches(String path, HttpHeaders headers) {
        String host = words.get("host");
        String[] header = words.getOrDefault("header", "").split(":", 2);
        return (path.equals(prefix) || path.startsWith(prefix + "/"))
                && (host == null
                        || headers.findFirst(HttpHeaders.HOST)
                                .filter(it ->
                                        it.replaceFirst("\\.?(:\\d+)?$", "").equalsIgnoreCase(host))
                                .isPresent())
                && (header.length < 2 || headers.getAll(header[0]).contains(header[1]));
    }

    String service() {
        return words.getOrDefault("to", "");
    }

    /** What a path that matches is called at the service. */
    String there(String path) {
        String rest = Boolean.parseBoolean(words.get("strip")) ? path.substring(prefix.length()) : path;
        return rest.isEmpty() ? "/" : rest;
    }

    /** Counts a request; false if there were too many. */
    boolean letsPass() {
        return allowance == null || allowance.tryConsume(1);
    }

    /** In bytes; 0 where the server's own limit holds. */
    long mostUploaded() {
        String size = words.getOrDefault("max-upload", "0MB").toUpperCase(Locale.ROOT);
        int unit = size.length() - 2;
        return Long.parseLong(size.substring(0, unit)) << (20 + 10 * "MGT".indexOf(size.charAt(unit)));
    }
}
