package dev.warren.system.production;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import dev.warren.system.shop.OperatorClient;
import dev.warren.system.shop.Service;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configurations of Prometheus and Alertmanager, which read no variables themselves.
 *
 * @param mailFiles the folder that notification-service sees as {@code /files}
 */
record Monitoring(SettingsFile settings, Passwords passwords, Path mailFiles) {

    /** Every start of the shop renews it. It must not expire on a server that is left alone. */
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(3650);

    Map<String, Object> prometheus(List<Service> added) {
        var shop = job(
                "warren", Service.ALL.stream().map(it -> it.label() + ":8080").toList());
        shop.put("metrics_path", "/prometheus");
        if (settings.has(OperatorClient.TOKEN_URL)) {
            shop.put("oauth2", oauth2());
        } else {
            var signer = new TokenSigner(new SigningSecret(passwords.signingSecret(settings)), Clock.systemUTC());
            shop.put("authorization", Map.of("credentials", signer.operator("prometheus", TOKEN_LIFETIME)));
        }
        return Map.of(
                "global", Map.of("scrape_interval", "15s", "evaluation_interval", "15s"),
                "rule_files", List.of("/etc/warren/*-alerts.yml"),
                "alerting", Map.of("alertmanagers", List.of(targets(List.of("alertmanager:9093")))),
                "scrape_configs", List.of(shop, addedJob(added), job("server", List.of("node-exporter:9100"))));
    }

    /** The labels make each added service look like one of the shop's own to the alerts. */
    private static Map<String, Object> addedJob(List<Service> added) {
        var targets = added.stream()
                .map(it -> Map.of(
                        "targets",
                        List.of(AddedServiceMetrics.CONTAINER + ":8080"),
                        "labels",
                        Map.of(
                                "job",
                                "warren",
                                "instance",
                                it.label() + ":8080",
                                "__metrics_path__",
                                AddedServiceMetrics.path(it.label()))))
                .toList();
        return Map.of("job_name", "added", "static_configs", targets);
    }

    private static Map<String, Object> job(String name, List<String> addresses) {
        var job = targets(addresses);
        job.put("job_name", name);
        return job;
    }

    private static Map<String, Object> targets(List<String> addresses) {
        return new TreeMap<>(Map.of("static_configs", List.of(Map.of("targets", addresses))));
    }

    private Map<String, Object> oauth2() {
        var client = new TreeMap<String, Object>();
        client.put("token_url", settings.get(OperatorClient.TOKEN_URL));
        client.put("client_id", settings.get(OperatorClient.CLIENT_ID));
        client.put("client_secret", settings.get(OperatorClient.CLIENT_SECRET));
        settings.find(OperatorClient.SCOPE).ifPresent(it -> client.put("scopes", List.of(it)));
        settings.find(OperatorClient.AUDIENCE).ifPresent(it -> client.put("endpoint_params", Map.of("audience", it)));
        return client;
    }

    Map<String, Object> alertmanager() {
        var receiver = new TreeMap<String, Object>(Map.of("name", "operator"));
        settings.find("SHOP_ALERT_EMAIL").ifPresent(to -> receiver.put("email_configs", List.of(email(to))));
        settings.find("SHOP_ALERT_WEBHOOK_URL")
                .ifPresent(url -> receiver.put("webhook_configs", List.of(Map.of("url", url))));
        Map<String, Object> route =
                new TreeMap<>(Map.of("receiver", "operator", "group_by", List.of("alertname"), "group_wait", "10s"));
        return new TreeMap<>(Map.of("route", route, "receivers", List.of(receiver)));
    }

    private Map<String, Object> email(String to) {
        var email = new TreeMap<String, Object>();
        String from = settings.get("NOTIFICATIONS_FROM");
        email.put("to", to);
        // Only the address: Alertmanager reads the field as a template, and does not encode a name.
        email.put("from", from.replaceFirst(".*<(.*)>$", "$1"));
        email.put("hello", settings.get("SHOP_DOMAIN"));
        email.put("smarthost", settings.get("NOTIFICATIONS_SMTP_HOST") + ":" + settings.get("NOTIFICATIONS_SMTP_PORT"));
        email.put("require_tls", settings.get("NOTIFICATIONS_SMTP_TLS").equals("starttls"));
        email.put("send_resolved", true);
        settings.find("NOTIFICATIONS_SMTP_USERNAME").ifPresent(it -> email.put("auth_username", it));
        settings.find("NOTIFICATIONS_SMTP_PASSWORD")
                .or(() -> content("NOTIFICATIONS_SMTP_PASSWORD_FILE"))
                .ifPresent(it -> email.put("auth_password", it));
        content("NOTIFICATIONS_SMTP_CA_FILE").ifPresent(it -> email.put("tls_config", Map.of("ca", it + "\n")));
        return email;
    }

    private Optional<String> content(String setting) {
        return settings.find(setting).map(path -> {
            if (!path.startsWith("/files/")) {
                throw new LocalException(
                        "SETTINGS_INVALID",
                        "%s must begin with /files/, which is the folder production/files/notification-service, but was %s"
                                .formatted(setting, path));
            }
            return new TextFile(mailFiles.resolve(path.substring("/files/".length()))).read();
        });
    }
}
