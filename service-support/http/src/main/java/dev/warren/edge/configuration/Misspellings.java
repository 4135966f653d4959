package dev.warren.edge.configuration;

import static dev.warren.edge.configuration.Written.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.Messaging;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    /** For a service {@code notification-smtp}, Kubernetes sets {@code NOTIFICATION_SMTP_PORT=tcp://10.0.0.7:25}. */
    private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://\\S+");

    private static final Pattern LIST_INDEX = Pattern.compile("(_|\\[)\\d+]?$");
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
        String name = LIST_INDEX.matcher(variable(written)).replaceFirst("");
        if (settingsByVariable.containsKey(name)
                || (name.endsWith("_PORT") && SERVICE_LINK.matcher(value).matches())) {
            return Optional.empty();
        }
        return settingsByVariable.entrySet().stream()
                .filter(it -> differByOneLetter(it.getKey(), name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Whether one letter was added, omitted, replaced, or swapped with the next. */
    private static boolean differByOneLetter(String one, String other) {
        int shorter = Math.min(one.length(), other.length());
        int start = 0;
        while (start < shorter && one.charAt(start) == other.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shorter && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        String left = one.substring(start, one.length() - end);
        String right = other.substring(start, other.length() - end);
        return Math.max(left.length(), right.length()) == 1
                || (left.length() == 2 && right.contentEquals(new StringBuilder(left).reverse()));
    }

    private static List<String> settingsOnClassPath() {
        var names = new ArrayList<String>();
        Messaging.SETTINGS.forEach(group -> Settings.of(group).forEach(it -> names.add(it.name())));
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
