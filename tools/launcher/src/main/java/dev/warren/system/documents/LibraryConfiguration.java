package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Describes the settings with the defaults that users of the builder and the starters get. */
final class LibraryConfiguration {

    static final Path STARTER_METADATA =
            Path.of("library/spring-boot/src/main/resources/META-INF/spring-configuration-metadata.json");

    private static final Set<String> SPRING_ONLY =
            Set.of("warren.domain-events", "warren.event-packages", "warren.publishes");
    private static final ObjectMapper JSON = new ObjectMapper();

    private LibraryConfiguration() {}

    /** Returns a heading and a table for each group of {@code messaging.*} settings. */
    static String settings() {
        var page = new StringBuilder();
        for (var type : EngineSettings.GROUPS) {
            var group = type.getAnnotation(Setting.Group.class);
            page.append("\n### %s\n\n".formatted(group.name())).append(Configuration.HEADER);
            for (var it : Settings.of(type)) {
                page.append(Configuration.row(it.name(), it.type().getTypeName(), defaultOf(it), it.meaning()));
            }
        }
        return page.toString();
    }

    /** Returns Spring's configuration metadata for the {@code messaging.*} settings, which IDEs read. */
    static String hints() {
        var hints = JSON.createObjectNode();
        var groups = hints.putArray("groups");
        var properties = hints.putArray("properties");
        for (var type : EngineSettings.GROUPS) {
            var group = type.getAnnotation(Setting.Group.class);
            groups.addObject()
                    .put("name", group.name())
                    .put("type", type.getName())
                    .put("description", group.meaning());
            for (var setting : Settings.of(type)) {
                var described = properties
                        .addObject()
                        .put("name", setting.name())
                        .put("type", setting.type().getTypeName())
                        .put("sourceType", type.getName())
                        .put("description", setting.meaning());
                if (!defaultOf(setting).isEmpty()) {
                    described.put("defaultValue", defaultOf(setting));
                }
            }
        }
        return hints.toPrettyString() + "\n";
    }

    /** Returns the default as it is written in a configuration, or an empty string if there is none. */
    static String defaultOf(Settings.Known setting) {
        return Settings.written(EngineSettings.BUILDER_DEFAULTS.getOrDefault(setting.name(), setting.usual()));
    }

    /** Returns a table row for each property of the starters. */
    static String starterProperties(Path project) throws IOException {
        JsonNode metadata = JSON.readTree(project.resolve(STARTER_METADATA).toFile());
        var rows = new StringBuilder();
        for (JsonNode property : metadata.path("properties")) {
            String name = property.path("name").asText();
            String usual = property.path("defaultValue").asText();
            rows.append("| `%s` | %s | %s | %s | %s%s |\n"
                    .formatted(
                            name,
                            SPRING_ONLY.contains(name) ? "Spring Boot" : "both",
                            Configuration.typeName(property.path("type").asText()),
                            usual.isEmpty() ? "" : "`" + usual + "`",
                            property.path("description").asText(),
                            values(metadata, name)));
        }
        return rows.toString();
    }

    private static String values(JsonNode metadata, String property) {
        var values = new StringBuilder();
        for (JsonNode hint : metadata.path("hints")) {
            if (hint.path("name").asText().equals(property)) {
                for (JsonNode value : hint.path("values")) {
                    values.append("<br>`%s`: %s"
                            .formatted(
                                    value.path("value").asText(),
                                    value.path("description").asText()));
                }
            }
        }
        return values.toString();
    }
}
