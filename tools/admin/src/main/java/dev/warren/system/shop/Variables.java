package dev.warren.system.shop;

import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.management.ManagementApi;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The environment variables that a service reads. */
public final class Variables {
    private static final Pattern OF_ALL_SERVICES = Pattern.compile(
            "(DATASOURCES|EDGE|ENDPOINTS|INFO|LOGGER|LOGGING|MESSAGING|MICRONAUT|OTEL|RABBITMQ|SPRING)_.+"
                    + "|WARREN_(?!AMQP_|JDBC_|TEST_|CONSOLE_AUTHORIZATION).+");

    private Variables() {}

    /** Returns the variables that are settings of this service. They include no administrator's credentials. */
    public static Map<String, String> readBy(Service service, Map<String, String> environment) {
        var values = new HashMap<>(environment);
        values.keySet().removeIf(name -> !isRead(name, service) || name.matches("WARREN_(AMQP|JDBC)_.*"));
        return values;
    }

    public static boolean isRead(String name, Service service) {
        return OF_ALL_SERVICES.matcher(name).matches()
                || prefixes(service)
                        .map(it -> it.toUpperCase(Locale.ROOT).replace('-', '_') + "_")
                        .anyMatch(name::startsWith);
    }

    private static Stream<String> prefixes(Service service) {
        return service.isAdded()
                ? Stream.of(service.label(), service.described().participant().noun(), service.database())
                : Stream.of(service.database());
    }

    /**
     * Returns the variables that connect a service to a broker.
     *
     * @param addresses of every node, as the management URIs are
     */
    public static Map<String, String> ofBroker(
            String addresses, String managementUris, String vhost, String user, String password) {
        return Map.of(
                "RABBITMQ_ADDRESSES",
                addresses,
                "BROKER_URI",
                "amqp://%s:%s@%s/%s"
                        .formatted(
                                user,
                                ManagementApi.encoded(password),
                                addresses.replaceFirst(",.*", ""),
                                ManagementApi.encoded(vhost)),
                "MESSAGING_MANAGEMENT_URI",
                managementUris,
                "RABBITMQ_VIRTUAL_HOST",
                vhost,
                "RABBITMQ_USERNAME",
                user,
                "RABBITMQ_PASSWORD",
                password);
    }

    /** Returns the variables that connect a service to its database. */
    public static Map<String, String> ofDatabase(String url, DatabaseRole application, Optional<DatabaseRole> owner) {
        Map<String, String> known = new LinkedHashMap<>();
        known.put("DATASOURCES_DEFAULT_URL", url);
        known.put("DATASOURCES_DEFAULT_USERNAME", application.name());
        known.put("DATASOURCES_DEFAULT_PASSWORD", application.password());
        owner.ifPresent(role -> {
            known.put("MESSAGING_MIGRATIONS_USERNAME", role.name());
            known.put("MESSAGING_MIGRATIONS_PASSWORD", role.password());
        });
        return known;
    }
}
