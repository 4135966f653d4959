package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.extras.settings.Changeable;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.support.Settings;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of the settings of the shop and the library. Its base lists those that no record describes. */
final class Configuration {

    static final String HEADER = "| Setting | Type | Default | Description |\n|---|---|---|---|\n";

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The description of a settings record, and a row for each of its settings. */
    private record Section(String name, String type, String meaning, Stream<String> rows) {}

    private Configuration() {}

    static String text(Path project) throws IOException {
        return base().replace("<!-- shop settings -->\n", shopSettings())
                .replace("<!-- library defaults -->\n", differingDefaults())
                .replace("<!-- library settings -->\n", LibraryConfiguration.settings())
                .replace("<!-- starter properties -->\n", LibraryConfiguration.starterProperties(project));
    }

    /** Returns the names of all settings of the shop and the library. */
    static Stream<String> names() throws IOException {
        return Stream.concat(
                ours("properties", "sourceType").stream()
                        .map(it -> it.get("name").asText()),
                EngineSettings.GROUPS.stream()
                        .flatMap(group -> Settings.of(group).stream())
                        .map(Settings.Known::name));
    }

    private static String base() throws IOException {
        try (var base = Configuration.class.getResourceAsStream("configuration-base.md")) {
            return new String(base.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String shopSettings() throws IOException {
        List<Section> sections = ofServices()
                .sorted(Comparator.comparing(Section::name).thenComparing(Section::type))
                .toList();
        var text = new StringBuilder();
        String heading = "";
        for (Section section : sections) {
            if (!section.name().equals(heading)) {
                heading = section.name();
                text.append("\n### %s\n".formatted(heading));
            }
            text.append("\n%s\n\n".formatted(section.meaning())).append(HEADER);
            section.rows().forEach(text::append);
        }
        return text.toString();
    }

    private static String differingDefaults() {
        return EngineSettings.GROUPS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .filter(it -> !it.usual().equals(LibraryConfiguration.defaultOf(it)))
                .map(it ->
                        "| `%s` | `%s` | `%s` |\n".formatted(it.name(), it.usual(), LibraryConfiguration.defaultOf(it)))
                .collect(Collectors.joining());
    }

    private static boolean isOfRuntime(String type) {
        return EngineSettings.GROUPS.stream().anyMatch(it -> it.getName().equals(type));
    }

    /** What the compiler wrote of each record that Micronaut fills. */
    private static Stream<Section> ofServices() throws IOException {
        List<JsonNode> settings = ours("properties", "sourceType");
        return ours("groups", "type").stream()
                .map(group -> new Section(
                        group.get("name").asText(),
                        group.get("type").asText(),
                        words(group),
                        settings.stream()
                                .filter(setting -> setting.get("sourceType").equals(group.get("type")))
                                .map(it -> row(
                                        it.get("name").asText(),
                                        it.get("type").asText(),
                                        it.path("defaultValue").asText(),
                                        liveMark(it) + words(it)))));
    }

    private static String liveMark(JsonNode setting) {
        return Changeable.includes(setting.get("name").asText()) ? "**Live.** " : "";
    }

    /** Libraries describe theirs in files of the same name, and a jar may be on the class path more than once. */
    private static List<JsonNode> ours(String kind, String type) throws IOException {
        var ours = new LinkedHashMap<String, JsonNode>();
        for (URL file : Collections.list(Configuration.class.getClassLoader().getResources(METADATA))) {
            for (JsonNode described : JSON.readTree(file).path(kind)) {
                String record = described.path(type).asText();
                if (record.startsWith("dev.warren.") && !isOfRuntime(record)) {
                    ours.putIfAbsent(described.get("name") + " of " + described.get(type), described);
                }
            }
        }
        return new ArrayList<>(ours.values());
    }

    static String row(String name, String type, String usual, String meaning) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(name, typeName(type), usual.isEmpty() ? "" : "`" + usual + "`", meaning);
    }

    static String typeName(String type) {
        return type.replaceFirst("<.*", "").replaceFirst(".*[.$]", "").toLowerCase(Locale.ROOT);
    }

    /** From Javadoc to Markdown. */
    private static String words(JsonNode described) {
        return described.path("description").asText().replaceAll("\\s+", " ").replaceAll("\\{@code ([^}]*)}", "`$1`");
    }
}
