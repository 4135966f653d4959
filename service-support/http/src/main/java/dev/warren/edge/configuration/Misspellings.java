package dev.warren.edge.configuration;

import static dev.warren.edge.configuration.SettingNames.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.support.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds names that are one letter from a setting, such as {@code PAYMENT_PROVIDER}, and would otherwise be ignored. */
@NullMarked
public final class Misspellings {

    /**
     * The framework's documented settings. The broker's host, port and URI are missing, because other programs use
     * {@code RABBITMQ_VHOST} and {@code RABBITMQ_URL}.
     */
    private static final List<String> OF_THE_FRAMEWORK = List.of(
            "micronaut.security.enabled",
            "micronaut.server.host",
            "micronaut.server.port",
            "micronaut.server.ssl.enabled",
            "datasources.default.url",
            "datasources.default.username",
            "datasources.default.password",
            "rabbitmq.addresses",
            "rabbitmq.username",
            "rabbitmq.password",
            "rabbitmq.virtual-host");

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    private final SortedMap<String, String> settingsByVariable = new TreeMap<>();

    Misspellings(Collection<String> settings) {
        Stream.concat(settings.stream(), OF_THE_FRAMEWORK.stream())
                .forEach(it -> settingsByVariable.put(variable(it), it));
    }

    /** Returns a sentence for each variable that misspells a setting of any service on the class path. */
    public static List<String> in(Map<String, String> variables) {
        var misspellings = new Misspellings(settingsOnClassPath());
        return new TreeMap<>(variables)
                .entrySet().stream()
                        .flatMap(it -> misspellings
                                .intended(it.getKey(), it.getValue())
                                .map(setting -> refusal(it.getKey(), variable(setting)))
                                .stream())
                        .toList();
    }

    static String refusal(String written, String intended) {
        return "%s is not a setting, but is one letter from %s. Correct its name, or unset it"
                .formatted(written, intended);
    }

    /** Returns the setting that a name misspells, such as {@code payments.provider}. */
    Optional<String> intended(String written, String value) {
        String name = SettingNames.LIST_INDEX.matcher(variable(written)).replaceFirst("");
        if (settingsByVariable.containsKey(name)
                || (name.endsWith("_PORT")
                        && SettingNames.SERVICE_LINK.matcher(value).matches())) {
            return Optional.empty();
        }
        return settingsByVariable.entrySet().stream()
                .filter(it -> Math.abs(it.getKey().length() - name.length()) <= 1 && distance(it.getKey(), name) == 1)
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Counts the letters that were added, omitted, replaced, or swapped with the next (Damerau-Levenshtein). */
    static int distance(String one, String other) {
        int[][] edits = new int[one.length() + 1][other.length() + 1];
        Arrays.setAll(edits[0], j -> j);
        for (int i = 1; i <= one.length(); i++) {
            edits[i][0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[one.length()][other.length()];
    }

    private static List<String> settingsOnClassPath() {
        var names = new ArrayList<String>();
        EngineSettings.GROUPS.forEach(group -> Settings.of(group).forEach(it -> names.add(it.name())));
        var json = new ObjectMapper();
        try {
            for (URL file : Collections.list(Misspellings.class.getClassLoader().getResources(METADATA))) {
                try (InputStream metadata = file.openStream()) {
                    for (JsonNode setting : json.readTree(metadata).path("properties")) {
                        if (setting.path("sourceType").asText().startsWith("dev.warren.")) {
                            names.add(setting.path("name").asText());
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The descriptions of the settings could not be read", e);
        }
        return names;
    }
}
