package dev.warren.system.production;

import static dev.warren.system.production.OperatorFolder.DEPLOYMENT;
import static dev.warren.system.production.OperatorFolder.ISSUER;
import static dev.warren.system.production.OperatorFolder.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.warren.system.shop.Service;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.PropertySourcePropertyResolver;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigureTest {

    private static final List<String> SHOP =
            List.of("notification-service", "order-service", "payment-service", "user-service");

    private OperatorFolder folder;

    @BeforeEach
    void create_the_folder(@TempDir Path root) throws IOException {
        folder = OperatorFolder.in(root);
    }

    @Test
    void the_unchanged_example_is_refused_with_every_missing_choice() throws IOException {
        String example = Files.readString(DEPLOYMENT.resolve("settings.example.conf"));

        assertThatThrownBy(() -> folder.configure(example))
                .hasMessageContainingAll(
                        "SETTINGS_INVALID",
                        "SHOP_DOMAIN is not set",
                        "PAYMENTS_PROVIDER is not set",
                        "NOTIFICATIONS_SMTP_HOST is not set",
                        "SHOP_ALERT_EMAIL is not set",
                        "SHOP_BACKUP_TO is not set");
    }

    @Test
    void the_example_has_only_settings_that_exist_and_all_of_the_deployments_own() throws IOException {
        var own = new HashSet<>(SettingsRules.GENERAL);
        own.addAll(SettingsRules.PER_SERVICE);
        own.addAll(BackupSettings.NAMES);
        var existing = new HashSet<>(own);
        existing.addAll(documentedVariables());

        assertThat(found("(?m)^#(?:[a-z]+\\.)?([A-Z_0-9]+)=", DEPLOYMENT.resolve("settings.example.conf")))
                .isSubsetOf(existing)
                .containsAll(own);
    }

    @Test
    void the_settings_in_the_manual_start_a_shop() throws IOException {
        String settings = found("(?s)```ini\n(.*?)```", Path.of("../../docs/operations/server.md"))
                .getFirst()
                .replaceAll("(?m)^SHOP_BACKUP_.*\n", "");

        JsonNode containers = folder.configure(settings + "SHOP_BACKUP_TO=none\nORDERS_APPROVALS=stock");

        assertThat(having("whsec_", containers)).containsExactly("payment-service");
    }

    @Test
    void every_documented_setting_reaches_a_service() throws IOException {
        assertThat(documentedVariables())
                .hasSizeGreaterThan(100)
                .allMatch(name -> Service.ALL.stream().anyMatch(service -> ServiceVariables.reads(service, name)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SHOP_DOMAIN=https://shop.example.com       | SHOP_DOMAIN must be one domain
            PAYMENTS_PROVIDER="stripe"                 | PAYMENTS_PROVIDER must be simulated or stripe
            PAYMENTS_PROVIDER=stripe                   | PAYMENTS_STRIPE_KEY is not set
            PAYMENTS_PROVIDER=stripe                   | PAYMENTS_STRIPE_RETURN_URL is not set
            PAYMENTS_STRIPE_LIVE=true                  | but PAYMENTS_PROVIDER is simulated
            NOTIFICATIONS_SMTP_HOST=localhost          | so not localhost
            NOTIFICATIONS_SMTP_PORT=587 # submission   | NOTIFICATIONS_SMTP_PORT must be a port
            NOTIFICATIONS_FROM=                        | NOTIFICATIONS_FROM is not set
            NOTIFICATIONS_SMTP_TLS=implicit            | on port 465
            export ORDERS_APPROVALS=stock              | Line 10 is not a setting
            ORDER_APPROVALS=stock                      | ORDER_APPROVALS is not a setting of the shop
            ORDERS_APROVALS=stock                      | one letter from ORDERS_APPROVALS
            order-service.ORDER_APPROVALS=stock        | one letter from ORDERS_APPROVALS
            stok.SHOP_PUBLIC_PATHS=/articles           | names no service
            stock.SHOP_PUBLIC_PATHS=/articles/{sku}    | paths with spaces between them
            SHOP_SHARE_SIGNING_SECRET=true             | needs the name of its service
            MICRONAUT_SECURITY_ENABLED=false           | is set by the deployment
            payment-service.PAYMENTS_PROVIDER=stripe   | must be written as PAYMENTS_PROVIDER
            stock.SUPPLIER_KEY=a${b}                   | would take for a placeholder
            EDGE_SECURITY_SECRET=short                 | EDGE_SECURITY_SECRET is refused
            EDGE_SECURITY_AUDIENCE=shop                | SHOP_OPERATOR_TOKEN_URL is not set
            """)
    void a_wrong_line_is_refused_with_its_cause(String line, String cause) {
        String others = REQUIRED.replaceFirst("(?m)^" + Pattern.quote(line.split("=")[0]) + "=.*\n", "");

        assertThatThrownBy(() -> folder.configure(others + line)).hasMessageContaining(cause);
    }

    @Test
    void an_approver_that_is_not_listed_stops_the_start_unless_the_list_is_written() throws IOException {
        String unlisted = REQUIRED.replace("ORDERS_APPROVALS=stock\n", "");

        assertThatThrownBy(() -> folder.configure(unlisted))
                .hasMessageContainingAll("SETTINGS_INVALID", "Write ORDERS_APPROVALS=stock");
        assertThat(having("ORDERS_APPROVALS", folder.configure(unlisted + "ORDERS_APPROVALS=")))
                .isEmpty();
        assertThat(having("ORDERS_APPROVALS", folder.configure(unlisted + "order-service.ORDERS_APPROVALS=stock")))
                .containsExactly("order-service");
        assertThat(folder.warnings()).isEmpty();
    }

    @Test
    void the_share_of_the_heap_can_be_set_for_the_whole_shop() throws IOException {
        assertThat(having("JAVA_HEAP_PERCENT", folder.configure(REQUIRED + "JAVA_HEAP_PERCENT=50")))
                .isEqualTo(SHOP);
    }

    @Test
    void a_refusal_shows_no_secret() {
        assertThatThrownBy(() -> folder.configure(
                        REQUIRED + "PAYMENTS_STRIPE_KEY=hunter2\nPAYMENTS_STRIPE_KEY=hunter2\npassword: hunter2"))
                .hasMessageContainingAll("on line 10 and again on line 11", "Line 12")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_that_windows_has_saved_gives_the_same_result(String encoding) throws IOException {
        String settings = REQUIRED + ISSUER + "NOTIFICATIONS_SMTP_PASSWORD=pässword\n";
        Files.writeString(folder.settings(), settings);
        String expected = folder.generate();

        Files.writeString(folder.settings(), "\uFEFF" + settings.replace("\n", " \r\n"), Charset.forName(encoding));

        assertThat(folder.generate()).isEqualTo(expected);
    }

    @Test
    void each_secret_reaches_only_the_containers_that_need_it() throws IOException {
        JsonNode containers = folder.configure(REQUIRED + """
                PAYMENTS_STRIPE_KEY=of-stripe
                NOTIFICATIONS_SMTP_PASSWORD=of-the-mail-server
                OTEL_EXPORTER_OTLP_HEADERS=of-the-collector
                stock.SUPPLIER_KEY=of-the-supplier
                """);

        assertThat(having("of-stripe", containers)).containsExactly("payment-service", "tools");
        assertThat(having("of-the-mail-server", containers)).containsExactly("alertmanager", "notification-service");
        assertThat(having("of-the-collector", containers)).isEqualTo(SHOP);
        assertThat(having("of-the-supplier", containers)).containsExactly("stock");
        assertThat(having(folder.password(Passwords.SIGNING_SECRET), containers))
                .containsExactly("notification-service", "order-service", "payment-service", "tools", "user-service");
        assertThat(having(folder.password("postgres/POSTGRES_PASSWORD"), containers))
                .containsExactly("postgres");
        for (String service : List.of("order-service", "stock")) {
            for (String name : List.of("RABBITMQ", "DATASOURCES_DEFAULT", "MESSAGING_MIGRATIONS")) {
                boolean isOfExporter = service.equals("stock") && name.equals("DATASOURCES_DEFAULT");
                assertThat(having(folder.password(service + "/" + name + "_PASSWORD"), containers))
                        .isEqualTo(isOfExporter ? List.of("added_metrics", service) : List.of(service));
            }
        }
        assertThat(having("passwords:", containers)).isEmpty();
        assertThat(having("\"PAYMENTS_PROVIDER\"", containers))
                .containsExactly("order-service", "payment-service", "tools");
    }

    @Test
    void a_drill_has_no_service_and_takes_the_settings_of_an_older_release() throws IOException {
        Files.writeString(folder.settings(), "PAYMENTS_PROVIDER=stripe\nPAYMENTS_STRIPE_KEY=of-stripe");

        JsonNode containers = new YAMLMapper()
                .readTree(Configure.drillFile(
                        folder.settings().getParent(), folder.root().resolve("secrets")))
                .get("services");

        assertThat(containers.fieldNames()).toIterable().containsExactly("tools");
        assertThat(containers.toString()).contains("WARREN_TOOLS_DRILL", "of-stripe");
    }

    @Test
    void an_added_service_gets_the_signing_secret_on_request_and_the_passwords_stay() throws IOException {
        JsonNode before = folder.configure(REQUIRED);

        JsonNode after = folder.configure(REQUIRED + "stock.SHOP_SHARE_SIGNING_SECRET=true");

        assertThat(having(folder.password(Passwords.SIGNING_SECRET), after)).contains("stock");
        assertThat(after.get("order-service")).isEqualTo(before.get("order-service"));
    }

    @Test
    void a_signing_secret_that_is_replaced_or_removed_never_returns() throws IOException {
        folder.configure(REQUIRED);
        String generated = folder.password(Passwords.SIGNING_SECRET);
        String own = "chosen-by-the-operator-0123456789-abcdefghij";

        assertThat(having(own, folder.configure(REQUIRED + "EDGE_SECURITY_SECRET=" + own)))
                .containsAll(SHOP)
                .contains("tools");
        assertThat(folder.configure(REQUIRED).toString()).doesNotContain(own, generated);

        String second = folder.password(Passwords.SIGNING_SECRET);
        folder.configure(REQUIRED + ISSUER);
        assertThat(folder.configure(REQUIRED).toString()).doesNotContain(second);
    }

    @Test
    void a_changed_file_restarts_only_its_service() throws IOException {
        JsonNode before = folder.configure(REQUIRED);

        Path templates = Files.createDirectories(folder.root().resolve("production/files/notification-service/mail"));
        Files.writeString(templates.resolve("layout.html"), "{content}");
        JsonNode after = folder.configure(REQUIRED);

        assertThat(SHOP)
                .filteredOn(it -> !after.get(it).equals(before.get(it)))
                .containsExactly("notification-service");
    }

    @Test
    void with_an_identity_provider_no_container_has_a_shared_secret() throws IOException {
        folder.configure(REQUIRED);

        JsonNode containers = folder.configure(REQUIRED + ISSUER);

        assertThat(having("EDGE_SECURITY_SECRET", containers)).isEmpty();
        assertThat(having("of-the-client", containers)).containsExactly("prometheus", "tools");
        assertThat(having("https://id.example.com/keys", containers))
                .containsAll(SHOP)
                .contains("stock");
        for (String line : List.of("EDGE_SECURITY_SECRET=" + "x".repeat(40), "stock.SHOP_SHARE_SIGNING_SECRET=true")) {
            assertThatThrownBy(() -> folder.configure(REQUIRED + ISSUER + line))
                    .hasMessageContaining("cannot be combined with EDGE_SECURITY_JWKS_URL");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a$b$$c", "${HOME}", "x${random.uuid}${", "$${a:b}`}"})
    void micronaut_reads_a_value_with_a_dollar_sign_unchanged(String value) {
        var resolver = new PropertySourcePropertyResolver(
                PropertySource.of("settings", Map.of("password", ServiceVariables.literal(value))));

        assertThat(resolver.getProperty("password", String.class)).contains(value);
    }

    private static List<String> having(String text, JsonNode containers) {
        return containers
                .propertyStream()
                .filter(it -> it.getValue().toString().contains(text))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> documentedVariables() throws IOException {
        Path page = Path.of("../../docs/reference/configuration.md");
        return found("(?m)^\\| `([a-z0-9-]+\\.[a-z0-9.-]+)` \\|", page).stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"))
                .toList();
    }

    private static List<String> found(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(it -> it.group(1))
                .toList();
    }
}
