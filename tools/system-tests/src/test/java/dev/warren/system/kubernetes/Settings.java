package dev.warren.system.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The settings that a service can have, its libraries' included, as variables of its environment. */
final class Settings {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    private Settings() {}

    static Pattern variables() throws IOException {
        var variables = new StringJoiner("|");
        for (URL file : Collections.list(Settings.class.getClassLoader().getResources(METADATA))) {
            for (JsonNode setting : new ObjectMapper().readTree(file).path("properties")) {
                variables.add(variable(setting.get("name").asText()).replace("*", "[A-Z0-9]+"));
            }
        }
        return Pattern.compile(variables.toString());
    }

    static String variable(String setting) {
        return setting.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }
}
