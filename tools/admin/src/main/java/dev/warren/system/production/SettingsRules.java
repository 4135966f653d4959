package dev.warren.system.production;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.edge.security.SigningSecret;
import dev.warren.events.Provider;
import dev.warren.system.shop.OperatorClient;
import dev.warren.system.shop.Service;
import io.micronaut.context.exceptions.ConfigurationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a live shop must choose, and what does not fit together. Each service checks its own values when it starts. */
final class SettingsRules {

    /** The deployment's own settings, which reach no service. */
    static final Set<String> GENERAL = Set.of(
            "SHOP_DOMAIN",
            "SHOP_ALERT_EMAIL",
            "SHOP_ALERT_WEBHOOK_URL",
            OperatorClient.TOKEN_URL,
            OperatorClient.CLIENT_ID,
            OperatorClient.CLIENT_SECRET,
            OperatorClient.SCOPE,
            OperatorClient.AUDIENCE);

    static final Set<String> PER_SERVICE = Set.of(PublicPaths.SETTING, ServiceVariables.SHARE_SECRET);

    /** With any of these, the services refuse the tokens that Warren signs. */
    private static final List<String> OF_ANOTHER_ISSUER = List.of(
            "EDGE_SECURITY_JWKS_URL",
            "EDGE_SECURITY_ISSUER",
            "EDGE_SECURITY_AUDIENCE",
            "EDGE_SECURITY_CLAIMS_ROLES",
            "EDGE_SECURITY_CLAIMS_OPERATOR");

    private static final Pattern SET_BY_DEPLOYMENT = Pattern.compile("RABBITMQ_(HOST|PORT|ADDRESSES|URI|VIRTUAL_HOST"
            + "|USERNAME|PASSWORD)|DATASOURCES_DEFAULT_(URL|USERNAME|PASSWORD)|MESSAGING_MANAGEMENT_URI"
            + "|MESSAGING_MIGRATIONS_(USERNAME|PASSWORD)|MICRONAUT_(SERVER_(HOST|PORT|SSL_ENABLED)|SECURITY_ENABLED)"
            + "|EDGE_PROXIES_TRUSTED|WARREN_SETTINGS_FILE");

    /** Alertmanager, order-service or the tools would otherwise keep another value than the named service. */
    private static final Pattern FOR_THE_WHOLE_SHOP = Pattern.compile("(order|user|payment|notification)-service\\."
            + "(NOTIFICATIONS_(SMTP_.*|FROM)|PAYMENTS_PROVIDER|EDGE_SECURITY_.*)");

    private static final String URL = "https?://[^\\s/\"']+(/[^\\s\"]*)?";

    private final SettingsFile settings;
    private final List<Service> services;
    private final List<String> problems = new ArrayList<>();

    private SettingsRules(SettingsFile settings, List<Service> services) {
        this.settings = settings;
        this.services = services;
    }

    /** @throws dev.warren.local.errors.LocalException {@code SETTINGS_INVALID} with every problem */
    static void check(SettingsFile settings, List<Service> services) {
        var rules = new SettingsRules(settings, services);
        rules.checkSpelling();
        rules.checkNames();
        rules.require("SHOP_DOMAIN", "the shop's domain, such as shop.example.com");
        rules.match(
                "SHOP_DOMAIN",
                "(?i)([a-z0-9][a-z0-9-]*\\.)*[a-z][a-z0-9-]*",
                "one domain without https:// or a port, such as shop.example.com");
        rules.checkPayments();
        rules.checkApprovers();
        rules.checkMail();
        rules.checkAlerts();
        rules.checkTokens();
        rules.problems.addAll(new BackupSettings(settings).problems());
        SettingsFile.refuseIfAny(rules.problems);
    }

    /** An added service has settings of its own, so its variables are not compared with the shop's. */
    private void checkSpelling() {
        var variables = new HashMap<>(settings.general());
        Service.ALL.forEach(it -> variables.putAll(settings.onlyFor(it.label())));
        Misspellings.in(variables).forEach(it -> problems.add(it + "."));
    }

    private void checkNames() {
        for (String name : settings.general().keySet()) {
            if (SET_BY_DEPLOYMENT.matcher(name).matches()) {
                problems.add(
                        "%s is set by the deployment. Remove it, or write SERVICE.%1$s to replace it for one service."
                                .formatted(name));
            } else if (PER_SERVICE.contains(name)) {
                problems.add("%s needs the name of its service, as in stock.%1$s.".formatted(name));
            } else if (!GENERAL.contains(name)
                    && !BackupSettings.NAMES.contains(name)
                    && Service.ALL.stream().noneMatch(it -> ServiceVariables.reads(it, name))) {
                problems.add(
                        ("%s is not a setting of the shop. Check its spelling in the example, or write SERVICE.%1$s"
                                        + " to give it to one service.")
                                .formatted(name));
            }
        }
        List<String> known = services.stream().map(Service::label).toList();
        settings.values().keySet().stream().filter(it -> it.contains(".")).forEach(name -> {
            String[] parts = name.split("\\.", 2);
            if (!known.contains(parts[0])) {
                problems.add("%s names no service. The services are %s.".formatted(name, String.join(", ", known)));
            } else if (FOR_THE_WHOLE_SHOP.matcher(name).matches()) {
                problems.add("%s must be written as %s, because more than one container needs it."
                        .formatted(name, parts[1]));
            } else if (parts[1].startsWith("SHOP_") && !PER_SERVICE.contains(parts[1])) {
                problems.add("%s is not a setting. Those for one service are %s."
                        .formatted(name, String.join(" and ", new TreeSet<>(PER_SERVICE))));
            }
        });
        for (String service : known) {
            match(service + "." + ServiceVariables.SHARE_SECRET, "true|false", "true or false");
            match(
                    service + "." + PublicPaths.SETTING,
                    PublicPaths.SYNTAX,
                    "paths with spaces between them, such as /articles /articles/* /files/**");
        }
    }

    private void checkPayments() {
        require("PAYMENTS_PROVIDER", "stripe, or to simulated if orders are to be confirmed without taking money");
        List<String> providers = Stream.of(Provider.values())
                .map(it -> it.name().toLowerCase(Locale.ROOT))
                .toList();
        match("PAYMENTS_PROVIDER", String.join("|", providers), String.join(" or ", providers));
        if (settings.get("PAYMENTS_PROVIDER").equals("stripe")) {
            require("PAYMENTS_STRIPE_KEY", "your API key");
            if (!settings.has("payment-service.PAYMENTS_STRIPE_RETURN_URL")) {
                require("PAYMENTS_STRIPE_RETURN_URL", "the page to which customers return after they authenticate");
            }
        } else if (settings.get("PAYMENTS_PROVIDER").equals("simulated")
                && settings.get("PAYMENTS_STRIPE_LIVE").equalsIgnoreCase("true")) {
            problems.add("PAYMENTS_STRIPE_LIVE is true, but PAYMENTS_PROVIDER is simulated. Change one of them.");
        }
    }

    private void checkApprovers() {
        List<String> approvers = services.stream()
                .filter(it -> it.described().isApprover())
                .map(Service::label)
                .toList();
        if (!approvers.isEmpty()
                && !settings.written().contains("ORDERS_APPROVALS")
                && !settings.written().contains("order-service.ORDERS_APPROVALS")) {
            problems.add(("ORDERS_APPROVALS is not set, so orders would be paid without the approval of %s. Write"
                            + " ORDERS_APPROVALS=%s, or ORDERS_APPROVALS= if you intend that.")
                    .formatted(String.join(" and ", approvers), String.join(",", approvers)));
        }
    }

    private void checkMail() {
        if (!settings.has("NOTIFICATIONS_WEBHOOK_URL")) {
            require("NOTIFICATIONS_SMTP_HOST", "your mail server, or set NOTIFICATIONS_WEBHOOK_URL");
        }
        if (settings.has("NOTIFICATIONS_SMTP_HOST")) {
            match(
                    "NOTIFICATIONS_SMTP_HOST",
                    "(?i)(?!localhost$|127\\.)[a-z0-9._-]+",
                    "a host name or IPv4 address that containers can reach, so not localhost");
            require("NOTIFICATIONS_SMTP_PORT", "the mail server's port, usually 587");
            match("NOTIFICATIONS_SMTP_PORT", "[1-9][0-9]{0,4}", "a port, such as 587");
            require("NOTIFICATIONS_SMTP_TLS", "starttls, implicit or none");
            match("NOTIFICATIONS_SMTP_TLS", "starttls|implicit|none", "starttls, implicit or none");
            require("NOTIFICATIONS_FROM", "the sender of the emails, such as shop@example.com");
        }
    }

    private void checkAlerts() {
        if (!settings.has("SHOP_ALERT_WEBHOOK_URL")) {
            require("SHOP_ALERT_EMAIL", "the address that gets the alerts, or set SHOP_ALERT_WEBHOOK_URL");
        } else if (!settings.get("SHOP_ALERT_WEBHOOK_URL").matches(URL)) {
            problems.add("SHOP_ALERT_WEBHOOK_URL must be a URL that begins with https:// or http://.");
        }
        String address = "[^\\s@,;<>\"'{]+@[A-Za-z0-9.-]+";
        match("SHOP_ALERT_EMAIL", "%s(, *%1$s)*".formatted(address), "email addresses with commas between them");
        if (!settings.has("SHOP_ALERT_EMAIL")) {
            return;
        }
        String tls = settings.get("NOTIFICATIONS_SMTP_TLS");
        if (!settings.has("NOTIFICATIONS_SMTP_HOST")) {
            problems.add("SHOP_ALERT_EMAIL needs NOTIFICATIONS_SMTP_HOST. Set it, or use SHOP_ALERT_WEBHOOK_URL.");
        } else if (settings.get("NOTIFICATIONS_SMTP_LOGIN").equalsIgnoreCase("xoauth2")
                || tls.equals("implicit")
                        != settings.get("NOTIFICATIONS_SMTP_PORT").equals("465")) {
            problems.add(
                    "SHOP_ALERT_EMAIL needs a login without xoauth2, and NOTIFICATIONS_SMTP_TLS=implicit on port 465"
                            + " and on no other. Change the mail settings, or use SHOP_ALERT_WEBHOOK_URL.");
        }
    }

    private void checkTokens() {
        if (settings.has("EDGE_SECURITY_SECRET_FILE")) {
            problems.add(
                    "EDGE_SECURITY_SECRET_FILE cannot be used here. Put the secret itself into EDGE_SECURITY_SECRET.");
        }
        if (settings.has("EDGE_SECURITY_JWKS_URL")) {
            match("EDGE_SECURITY_JWKS_URL", URL, "a URL");
            require("EDGE_SECURITY_ISSUER", "the claim iss of the identity provider's tokens");
            Stream.concat(
                            Stream.of("EDGE_SECURITY_SECRET").filter(settings::has),
                            services.stream()
                                    .map(it -> it.label() + "." + ServiceVariables.SHARE_SECRET)
                                    .filter(it -> settings.get(it).equals("true")))
                    .forEach(name -> problems.add(
                            "%s cannot be combined with EDGE_SECURITY_JWKS_URL, which allows no shared secret. Remove one."
                                    .formatted(name)));
        }
        try {
            settings.find("EDGE_SECURITY_SECRET").ifPresent(SigningSecret::new);
        } catch (ConfigurationException e) {
            problems.add("EDGE_SECURITY_SECRET is refused. " + e.getMessage());
        }
        Stream.concat(OF_ANOTHER_ISSUER.stream(), OperatorClient.SETTINGS.stream())
                .filter(settings::has)
                .findFirst()
                .ifPresent(cause -> {
                    String why =
                            "With %s, Prometheus and the commands get their tokens from the issuer".formatted(cause);
                    require(OperatorClient.TOKEN_URL, "the issuer's token endpoint. " + why);
                    require(OperatorClient.CLIENT_ID, "a client at the issuer that has the operator's role");
                    require(OperatorClient.CLIENT_SECRET, "that client's secret");
                });
        match(OperatorClient.TOKEN_URL, URL, "a URL");
    }

    private void require(String name, String what) {
        if (!settings.has(name)) {
            problems.add("%s is not set. Set it to %s.".formatted(name, what));
        }
    }

    /** The problem shows the value, so this is not for secrets. */
    private void match(String name, String pattern, String what) {
        settings.find(name)
                .filter(value -> !value.matches(pattern))
                .ifPresent(value -> problems.add("%s must be %s, but was: %s".formatted(name, what, value)));
    }
}
