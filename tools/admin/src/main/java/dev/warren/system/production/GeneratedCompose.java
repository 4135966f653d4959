package dev.warren.system.production;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.warren.system.shop.OperatorClient;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * The Compose file that completes {@code deploy/production/compose.yaml}. Settings are variables in it, so Compose
 * replaces exactly the containers whose settings have changed.
 *
 * @param template the entry {@code x-service} of the tracked file
 * @param files has a folder for each service
 */
record GeneratedCompose(
        Map<String, Object> template,
        List<Service> services,
        Path files,
        ServiceVariables variables,
        Monitoring monitoring) {

    private static final ObjectMapper YAML = new YAMLMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    private static final Pattern OF_THE_PROVIDER = Pattern.compile("PAYMENTS_(PROVIDER|STRIPE_(?!WEBHOOK_).*)");

    /** They load no client of a payment provider, and no page. */
    private static final Set<String> SMALL = Set.of("user-service", "notification-service");

    String text() throws IOException {
        SettingsFile settings = variables.settings();
        Passwords passwords = variables.passwords();
        var containers = new TreeMap<String, Object>();
        for (Service service : services) {
            containers.put(service.label(), entry(service));
        }
        containers.put(
                "caddy",
                with(Map.of(
                        "SHOP_DOMAIN", settings.get("SHOP_DOMAIN"),
                        "ADDED_PATHS", PublicPaths.rows(settings, services))));
        containers.put(
                "rabbitmq", with(Map.of("RABBITMQ_DEFAULT_PASS", passwords.get("setup/WARREN_AMQP_ADMIN_PASSWORD"))));
        containers.put("postgres", with(Map.of("POSTGRES_PASSWORD", passwords.get("postgres/POSTGRES_PASSWORD"))));
        containers.put("databases", with(Map.of("DATABASES", databases())));
        containers.put("setup", Map.of("command", setup()));
        List<Service> added = services.stream().filter(Service::isAdded).toList();
        if (!added.isEmpty()) {
            containers.put(AddedServiceMetrics.CONTAINER, exporter(added));
        }
        containers.put(
                "prometheus", with(Map.of("CONFIGURATION", YAML.writeValueAsString(monitoring.prometheus(added)))));
        containers.put(
                "alertmanager", with(Map.of("CONFIGURATION", YAML.writeValueAsString(monitoring.alertmanager()))));
        containers.put("tools", with(ofTools(settings, passwords)));
        return text(containers);
    }

    /** Returns a file without any service, so that not even {@code docker compose up} can charge or notify a customer. */
    static String ofDrill(SettingsFile settings, Passwords passwords) throws IOException {
        Map<String, String> ofTools = ofTools(settings, passwords);
        ofTools.put("WARREN_TOOLS_DRILL", "true");
        return text(Map.of("tools", with(ofTools)));
    }

    private static Map<String, String> ofTools(SettingsFile settings, Passwords passwords) {
        var variables = new TreeMap<>(settings.general());
        variables.putAll(settings.onlyFor(Service.PAYMENT.label()));
        // The commands check and reconcile compare the payments with the provider's.
        variables
                .keySet()
                .removeIf(name -> !OperatorClient.SETTINGS.contains(name)
                        && !OF_THE_PROVIDER.matcher(name).matches());
        variables.replaceAll(
                (name, value) -> name.endsWith("_FILE") ? value.replaceFirst("^/files/", "/payment-service/") : value);
        if (!settings.has(OperatorClient.TOKEN_URL)) {
            variables.put("EDGE_SECURITY_SECRET", passwords.signingSecret(settings));
        }
        variables.put("LC_ALL", "C.UTF-8");
        return variables;
    }

    private static String text(Map<String, Object> containers) throws IOException {
        return "# Generated from %s. It contains secrets, and every start replaces it.\n".formatted(SettingsFile.NAME)
                + YAML.writeValueAsString(Map.of("services", containers));
    }

    private Map<String, Object> entry(Service service) throws IOException {
        String name = service.label();
        var entry = new TreeMap<>(template);
        entry.putAll(with(variables.of(service)));
        entry.put("hostname", name);
        // A service reads its files at startup, and Compose replaces a container when a label changes.
        entry.put("labels", Map.of("dev.warren.files", checksum(files.resolve(name))));
        var volumes = new ArrayList<>(List.of("../../production/files/%s:/files:ro,z".formatted(name)));
        if (service.isAdded() || SMALL.contains(name)) {
            entry.put("mem_limit", "448m");
        }
        if (service.isAdded()) {
            entry.put("image", "warren-added-%s:production".formatted(name));
            // Its image has its own.
            entry.remove("healthcheck");
        } else {
            entry.put("image", "warren-%s:production".formatted(name));
            volumes.add("../../production/live-settings:/etc/warren/settings:ro,z");
        }
        entry.put("volumes", volumes);
        return entry;
    }

    /** It gets only the added services' own logins to their databases. */
    private Map<String, Object> exporter(List<Service> added) {
        var environment = new TreeMap<String, String>();
        for (Service service : added) {
            variables.of(service).forEach((name, value) -> {
                if (AddedServiceMetrics.VARIABLES.contains(name)) {
                    environment.put(AddedServiceMetrics.variable(service.label(), name), value);
                }
            });
        }
        var entry = new TreeMap<>(template);
        entry.putAll(with(environment));
        entry.remove("healthcheck");
        entry.put("image", "warren-system:production");
        entry.put("mem_limit", "120m");
        entry.put(
                "entrypoint",
                List.of(
                        "java",
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dlogback.configurationFile=launcher-logback.xml",
                        "-cp",
                        "app.jar",
                        AddedServiceMetrics.class.getName()));
        entry.put("command", added.stream().map(Service::label).toList());
        return entry;
    }

    private static String checksum(Path folder) throws IOException {
        var checksum = new CRC32();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> inside = Files.walk(folder)) {
                for (Path file : inside.filter(Files::isRegularFile).sorted().toList()) {
                    checksum.update(folder.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
                    try (var content = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                        content.transferTo(OutputStream.nullOutputStream());
                    }
                }
            }
        }
        return Long.toHexString(checksum.getValue());
    }

    private String databases() {
        return services.stream()
                .filter(it -> it.described().hasDatabase())
                .map(it -> it.label() + " " + it.described().database() + "\n")
                .collect(Collectors.joining());
    }

    private List<String> setup() {
        return Stream.concat(
                        Stream.of("topology", "--import", "http://rabbitmq:15672", "--passwords", "/secrets"),
                        services.stream()
                                .filter(Service::isAdded)
                                .map(it -> "--with=/production/services/" + it.label()))
                .toList();
    }

    /** Compose substitutes variables in every value, and reads two dollar signs as one. */
    private static Map<String, Object> with(Map<String, String> environment) {
        var escaped = new TreeMap<>(environment);
        escaped.replaceAll((name, value) -> value.replace("$", "$$"));
        return Map.of("environment", escaped);
    }
}
