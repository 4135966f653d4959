package dev.warren.system.production;

import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.SystemTopology;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Decides which settings and passwords each service's container gets. */
record ServiceVariables(SettingsFile settings, Passwords passwords) {

    static final String SHARE_SECRET = "SHOP_SHARE_SIGNING_SECRET";

    private static final Set<String> OF_THE_JVM =
            Set.of("JAVA_HEAP_PERCENT", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "TZ");

    /** What an added service needs to verify tokens. None of it is secret. */
    private static final Pattern OF_THE_ISSUER = Pattern.compile("EDGE_SECURITY_(JWKS_URL|ISSUER|AUDIENCE|CLAIMS_.+)");

    /** Returns whether the service gets a setting that names no service. */
    static boolean reads(Service service, String name) {
        if (service.isAdded()) {
            return OF_THE_ISSUER.matcher(name).matches();
        }
        return OF_THE_JVM.contains(name)
                || (service.equals(Service.ORDER) && name.equals("PAYMENTS_PROVIDER"))
                || !Variables.readBy(service, Map.of(name, "")).isEmpty();
    }

    Map<String, String> of(Service service) {
        var variables = new TreeMap<>(connections(service));
        variables.put("LC_ALL", "C.UTF-8");
        variables.put("MICRONAUT_SERVER_PORT", "8080");
        variables.put("MICRONAUT_SECURITY_ENABLED", "true");
        if (service.isAdded()) {
            // The templates announce the address that they listen on.
            variables.put("MICRONAUT_SERVER_HOST", service.label());
            variables.put("WARREN_CONSOLE_ENABLED", "false");
        } else {
            variables.put("MICRONAUT_SERVER_HOST", "0.0.0.0");
            // Docker chooses Caddy's address from these ranges. No service publishes a port, so only containers can
            // call.
            variables.put("EDGE_PROXIES_TRUSTED", "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16");
            variables.put("WARREN_SETTINGS_FILE", "/etc/warren/settings/settings.jsonl");
        }
        if (getsSigningSecret(service)) {
            variables.put("EDGE_SECURITY_SECRET", passwords.signingSecret(settings));
        }
        settings.general().forEach((name, value) -> {
            if (reads(service, name)) {
                variables.put(name, value);
            }
        });
        variables.putAll(settings.onlyFor(service.label()));
        variables.keySet().removeAll(SettingsRules.PER_SERVICE);
        if (!service.isAdded()) {
            variables.replaceAll(
                    (name, value) -> OF_THE_JVM.contains(name) || name.startsWith("OTEL_") ? value : literal(value));
        } else if (service.described().isJava()) {
            SettingsFile.refuseIfAny(variables.keySet().stream()
                    .filter(name -> variables.getOrDefault(name, "").contains("${"))
                    .map(name ->
                            "%s contains ${, which the framework of %s would take for a placeholder. Choose another value."
                                    .formatted(name, service.label()))
                    .toList());
        }
        return variables;
    }

    /** Micronaut takes a dollar sign and a brace for a placeholder, and has no escape. An unset one yields its default. */
    static String literal(String value) {
        return value.replace("${", "${unset-dollar:$}{");
    }

    private boolean getsSigningSecret(Service service) {
        return service.isAdded()
                ? settings.get(service.label() + "." + SHARE_SECRET).equals("true")
                : !settings.has("EDGE_SECURITY_JWKS_URL");
    }

    private Map<String, String> connections(Service service) {
        String name = service.label();
        var variables = new TreeMap<>(Variables.ofBroker(
                "rabbitmq:5672",
                "http://rabbitmq:15672",
                SystemTopology.VHOST,
                name,
                passwords.get(name + "/RABBITMQ_PASSWORD")));
        if (service.described().hasDatabase()) {
            String database = service.described().database();
            variables.putAll(Variables.ofDatabase(
                    "jdbc:postgresql://postgres:5432/" + database,
                    new DatabaseRole(database, passwords.get(name + "/DATASOURCES_DEFAULT_PASSWORD")),
                    Optional.of(new DatabaseRole(
                            database + "_owner", passwords.get(name + "/MESSAGING_MIGRATIONS_PASSWORD")))));
        }
        return variables;
    }
}
