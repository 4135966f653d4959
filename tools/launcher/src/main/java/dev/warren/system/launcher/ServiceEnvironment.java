package dev.warren.system.launcher;

import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The environment variables that the launcher sets for a service. The harness and the lab use the static parts. */
public record ServiceEnvironment(Home home, DatabasePart databases) {

    /** Binds the service's HTTP server to a port of the loopback interface. */
    public static Map<String, String> httpPort(int port) {
        return Map.of("MICRONAUT_SERVER_HOST", "127.0.0.1", "MICRONAUT_SERVER_PORT", Integer.toString(port));
    }

    /** Sends email to a mail server on this machine. */
    public static Map<String, String> smtpPort(int port) {
        return Map.of("NOTIFICATIONS_SMTP_HOST", "127.0.0.1", "NOTIFICATIONS_SMTP_PORT", Integer.toString(port));
    }

    /** Requires tokens that are signed with the secret in this file. */
    public static Map<String, String> tokenSecret(Path file) {
        return Map.of("MICRONAUT_SECURITY_ENABLED", "true", "EDGE_SECURITY_SECRET_FILE", file.toString());
    }

    /** Returns the settings in which {@code ./warren up} differs from a service's defaults. */
    public static Map<String, String> localDefaults(Path settingsFile) {
        return Map.of(
                // In seconds. After two missed heartbeats the client takes another node. Its default is a minute.
                "RABBITMQ_REQUESTED_HEARTBEAT", "5",
                // For people, and for ./warren logs.
                "EDGE_LOG_FORMAT", "text",
                "WARREN_SETTINGS_FILE", settingsFile.toString());
    }

    Map<String, String> of(Service service, int port, State state) {
        Map<String, String> environment = new HashMap<>();
        if (service.described().hasDatabase()) {
            environment.putAll(databases.environmentOf(service));
        }
        environment.putAll(Variables.ofBroker(
                state.broker().addresses(),
                state.broker().managementUrls(),
                state.broker().vhost(),
                service.label(),
                home.secret(service.label())));
        environment.putAll(httpPort(port));
        environment.putAll(localDefaults(home.settings()));
        if (!service.described().isOfEngine()) {
            environment.put(ServiceNeeds.FILE, home.needs(service).toString());
            // A service that registers over HTTP assumes the default port otherwise.
            if (state.ports().of(Service.ORDER) != Service.ORDER.port() && System.getenv("EDGE") == null) {
                environment.put("EDGE", state.url(Service.ORDER));
            }
        }
        if (new StripePart(home).isWanted()) {
            environment.putAll(StripeStandIn.environment(new StripePart(home).url()));
        }
        if (state.secured()) {
            environment.putAll(tokenSecret(new LocalTokens(home).secretFile()));
            if (!service.described().isOfEngine() && System.getenv("TOKEN") == null) {
                environment.put("TOKEN", new LocalTokens(home).registrant(service.label()));
            }
        } else {
            environment.put(ConsoleToken.VARIABLE, new ConsoleToken(home).value());
        }
        environment.putAll(smtpPort(state.mail().smtpPort()));
        if (service.label().equals("order-service")) {
            environment.put(
                    "ORDERS_LINKS_BROKER", state.broker().managementUrls().replaceFirst(",.*", ""));
            environment.put("ORDERS_LINKS_MAILBOX", state.mail().url());
        }
        if (state.tls()) {
            environment.put(
                    "RABBITMQ_URI",
                    "amqps://" + state.broker().host() + ":" + state.broker().port());
            environment.computeIfPresent("BROKER_URI", (name, uri) -> uri.replaceFirst("amqp", "amqps"));
            environment.put("MICRONAUT_SERVER_SSL_ENABLED", "true");
            environment.put(
                    "MICRONAUT_CERTIFICATE_FILE_SERVER_PATH",
                    home.certificates().server().toString());
            environment.put("NOTIFICATIONS_SMTP_TLS", "implicit");
        }
        return environment;
    }
}
