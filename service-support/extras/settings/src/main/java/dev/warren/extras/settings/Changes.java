package dev.warren.extras.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The file: a change a line, in JSON, the oldest first. Settings and their history are the same lines, so they cannot disagree.
 *
 * @param refused a sentence about each line that is left out. The others hold, for an instance that runs as for one that starts
 */
public record Changes(List<Change> history, List<String> refused) {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * A file that is not there has no changes.
     *
     * @param check refuses a change by {@link IllegalArgumentException}
     */
    public static Changes read(Path file, Consumer<Change> check) throws IOException {
        var history = new ArrayList<Change>();
        var refused = new ArrayList<String>();
        List<String> lines = text(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            try {
                Change change = parse(lines.get(i));
                check.accept(change);
                history.add(change);
            } catch (IllegalArgumentException e) {
                refused.add("SETTING_REFUSED: line %s of %s: %s; correct or remove the line"
                        .formatted(i + 1, file, e.getMessage()));
            }
        }
        return new Changes(List.copyOf(history), List.copyOf(refused));
    }

    /** Adds a change that the caller has checked. One appending write, so that two writers on a machine lose nothing. */
    public static void append(Path file, Change change) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        String before = text(file);
        String line = (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + JSON.writeValueAsString(change) + "\n";
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    }

    /** The changes that no later one has replaced or taken back. */
    public List<Change> current() {
        var latest = new LinkedHashMap<String, Change>();
        history.forEach(it -> latest.put(it.service() + " " + it.setting(), it));
        return latest.values().stream().filter(it -> it.value() != null).toList();
    }

    /** By setting; what was changed for this service comes before what was changed for all. */
    Map<String, Change> currentFor(String service) {
        return current().stream()
                .filter(it -> it.service() == null || service.equals(it.service()))
                .collect(Collectors.toMap(
                        Change::setting, it -> it, (one, other) -> one.service() == null ? other : one));
    }

    private static Change parse(String line) {
        try {
            return Optional.ofNullable(JSON.readValue(line, Change.class))
                    .orElseThrow(() -> new IllegalArgumentException("the line must be a JSON object but was null"));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    e.getCause() instanceof IllegalArgumentException wrong
                            ? wrong.getMessage()
                            : e.getOriginalMessage(),
                    e);
        }
    }

    private static String text(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
