package dev.warren.system.launcher;

import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.local.stripe.StripeStandIn;
import java.util.HashMap;
import java.util.Map;

/** The environment variables that the launcher sets for a service. */
record ServiceEnvironment(Home home, DatabasePart databases) {

    Map<String, String> of(Service service, int port, State state) {
        Map<String, String> environment = new HashMap<>();
        if (service.described().hasDatabase()) {
            environment.putAll(databases.environmentOf(service));
        }
        environment.putAll(BrokerPart.environment(
                state.broker().addresses(),
                state.broker().managementUrls(),
                state.broker().vhost(),
                service.label(),
                home.secret(service.label())));
        environment.put("MICRONAUT_SERVER_HOST", "127.0.0.1");
        environment.put("MICRONAUT_SERVER_PORT", Integer.toString(port));
        // Seconds; who hears nothing for two of them takes another node. The client's own choice is a minute.
        environment.put("RABBITMQ_REQUESTED_HEARTBEAT", "5");
        // For people, and for ./warren logs.
        environment.put("EDGE_LOG_FORMAT", "text");
        environment.put("WARREN_SETTINGS_FILE", home.settings(false).toString());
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
            environment.put("MICRONAUT_SECURITY_ENABLED", "true");
            environment.put(
                    "EDGE_SECURITY_SECRET_FILE",
                    new LocalTokens(home).secretFile().toString());
            if (!service.described().isOfEngine() && System.getenv("TOKEN") == null) {
                environment.put("TOKEN", new LocalTokens(home).registrant(service.label()));
            }
        } else {
            environment.put(ConsoleToken.VARIABLE, new ConsoleToken(home).value());
        }
        environment.put("NOTIFICATIONS_SMTP_HOST", "127.0.0.1");
        environment.put("NOTIFICATIONS_SMTP_PORT", Integer.toString(state.mail().smtpPort()));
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
