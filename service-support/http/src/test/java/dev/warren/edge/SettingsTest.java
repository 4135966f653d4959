package dev.warren.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.edge.configuration.WrongSettingsException;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.PropertySource.PropertyConvention;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service does not start with a setting that it cannot use or does not know, and says which, what it was, and what is allowed. */
class SettingsTest {

    private static final String TIME = "must be a whole number with its unit (250ms, 30s, 5m, 12h, 90d)";

    @ParameterizedTest
    @ValueSource(strings = {"30", "5 min", "1h30m", "1.5h", "5M", "30 Sekunden"})
    void a_time_that_cannot_be_read_is_no_default(String value) {
        assertThat(refusal(Map.of("EDGE_FEED_HEARTBEAT", value)))
                .contains("EDGE_FEED_HEARTBEAT: edge.feed.heartbeat %s, 100ms..4m, but was \"%s\""
                        .formatted(TIME, value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "EDGE_FEED_HEARTBEAT        | -5s        | edge.feed.heartbeat must be 100ms..4m but was -5s",
                "MESSAGING_PREFETCH         | 1,000      | messaging.prefetch must be a whole number, in digits only, 1..65535, but was \"1,000\"",
                "MESSAGING_PREFETCH         | 1_000      | messaging.prefetch must be a whole number, in digits only, 1..65535, but was \"1_000\"",
                "MESSAGING_MIGRATIONS_ONLY  | 'true '    | messaging.migrations.only must be true or false but was \"true \"",
                "MICRONAUT_SECURITY_ENABLED | 'true '    | micronaut.security.enabled must be true or false but was \"true \"",
                "WARREN_GATEWAY_BALANCING_STRATEGY | best | warren.gateway.balancing.strategy must be round-robin or random or least-busy or same-caller but was \"best\"",
                "MESSAGING_MANAGEMENT_URI   | http://a:15672,http://me:word@b c | messaging.management-uri must be URLs with commas between them but was \"http://…@b c\"",
                "EDGE_LOG_FORMAT            | xml        | edge.log.format must be text or json but was \"xml\"",
                "RABBITMQ_PORT              | amqp       | rabbitmq.port must be of type int but was \"amqp\"",
            })
    void a_value_that_cannot_be_used_is_named_with_what_is_allowed(String variable, String value, String said) {
        assertThat(refusal(Map.of(variable, value))).contains(variable + ": " + said);
    }

    @Test
    void values_that_contradict_each_other_are_refused() {
        assertThat(refusal(Map.of("MESSAGING_REGISTRY_INTERVAL", "1m")))
                .contains("messaging.registry.expiry must be at least twice messaging.registry.interval (1m)");
        assertThat(refusal(Map.of("WARREN_GATEWAY_TRY_TIMEOUT", "11s")))
                .contains("WARREN_GATEWAY_TRY_TIMEOUT: warren.gateway.try-timeout must be 10ms..10s but was 11s");
    }

    @Test
    void micronauts_header_for_the_client_address_is_refused_instead_of_ignored() {
        assertThat(refusal(Map.of("MICRONAUT_SERVER_CLIENT_ADDRESS_HEADER", "X-Real-IP")))
                .contains("TRUSTED_PROXIES", "micronaut.server.client-address-header", "edge.proxies.trusted");
    }

    @Test
    void all_that_is_wrong_is_said_at_once() {
        var wrong = new HashMap<String, Object>(Map.of(
                "MICRONAUT_SECURITY_ENABLED", "true",
                "MICRONAUT_SERVER_SSL_ENABLED", "true",
                "EDGE_FEED_READERS", "0",
                "EDGE_FEED_MEMORY", "8 MB",
                "EDGE_FEED_READRES", "5"));

        assertThat(refusal(wrong).lines())
                .hasSize(6)
                .anyMatch(it -> it.contains("SECURITY_KEY"))
                .anyMatch(it -> it.contains("SERVER_CERTIFICATE"))
                .anyMatch(it -> it.contains("EDGE_FEED_READERS: edge.feed.readers must be 1..100000 but was 0"))
                .anyMatch(it -> it.contains("EDGE_FEED_MEMORY"))
                .anyMatch(it -> it.contains("EDGE_FEED_READRES is not a setting"));
    }

    @ParameterizedTest
    @CsvSource({
        "EDGE_FEED_HEARTBEET, EDGE_FEED_HEARTBEAT",
        "EDGE_SECURITY_SECRETFILE, EDGE_SECURITY_SECRET_FILE",
        "MESSAGING_OUTBOX_CLAIMAGE, MESSAGING_OUTBOX_CLAIM_AGE",
        "WARREN_GATEWAY_TIMEOUTS, WARREN_GATEWAY_TIMEOUT",
        "EDGE_PROXY_TRUSTED_0, EDGE_PROXIES_TRUSTED"
    })
    void a_name_that_nobody_knows_is_told_with_the_nearest_one(String written, String nearest) {
        assertThat(refusal(Map.of(written, "1s")))
                .contains(written + " is not a setting of this service; the closest match is " + nearest);
    }

    @Test
    void a_variable_that_is_one_letter_from_a_setting_is_refused_by_the_service_and_before_its_start() {
        Map<String, String> intended = Map.of(
                "EDGES_FEED_READERS", "EDGE_FEED_READERS",
                "MESAGING_PREFETCH", "MESSAGING_PREFETCH",
                "EGDE_PROXIES_TRUSTED_0", "EDGE_PROXIES_TRUSTED",
                "WARREN_GATEWAI_TIMEOUT", "WARREN_GATEWAY_TIMEOUT",
                "MICRONAUT_SECURITY_ENABLE", "MICRONAUT_SECURITY_ENABLED",
                "MICRONAUT_SERVERS_PORT", "MICRONAUT_SERVER_PORT");
        List<String> expected = intended.entrySet().stream()
                .map(it -> "%s is not a setting, but is one letter from %s. Correct its name, or unset it"
                        .formatted(it.getKey(), it.getValue()))
                .toList();

        assertThat(refusal(Map.copyOf(intended))).contains(expected);
        assertThat(Misspellings.in(intended)).containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EDGE_FEED_HEARTBEAT", "edge.feed.heart.beat", "edge.feed.heartbeats"})
    void a_file_has_names_of_its_own(String written) {
        assertThatThrownBy(() -> start(PropertySource.of("a file", Map.of(written, "5s"))))
                .hasStackTraceContaining(
                        written + " is not a setting of this service; the closest match is edge.feed.heartbeat");
    }

    static Stream<Map<String, Object>> variables_that_are_none_of_ours() {
        return Stream.of(
                Map.of(
                        "EDGE_SERVICE_HOST", "10.0.0.7",
                        "EDGE_SERVICE_PORT_HTTP", "8080",
                        "EDGE_PORT", "tcp://10.0.0.7:8080",
                        "EDGE_PORT_8080_TCP_PROTO", "tcp"),
                Map.of(
                        "MICRONAUT_SERVERS_PORT", "tcp://10.0.0.7:8080",
                        "ORDER_SERVICE_PORT", "tcp://10.0.0.7:8080",
                        "RABBITMQ_VHOST", "shop",
                        "RABBITMQ_URL", "amqp://broker"),
                Map.of("MESSAGING_URL", "http://messaging", "MESSAGING_DB_PASSWORD", "word"),
                Map.of("WARREN_AMQP_URI", "amqp://broker", "WARREN_HOME", "/opt/warren", "EDGE", "1", "EDGER_X", "1"));
    }

    @ParameterizedTest
    @MethodSource
    void variables_that_are_none_of_ours(Map<String, Object> variables) {
        start(variables(variables));
    }

    @ParameterizedTest
    @CsvSource({
        "EDGE_FEED_HEARTBEAT, PT5S",
        "EDGE_FEED_HEARTBEAT, ''",
        "edge_feed_heartbeat, 5s",
        "EDGE_PROXIES_TRUSTED_0, 10.0.0.7",
        "EDGE_PROXIES_TRUSTED, '10.0.0.7, 10.0.0.8'",
        "WARREN_GATEWAY_BALANCING_STRATEGY, RANDOM",
        "WARREN_TRACES_MEMORY, 2MB",
        "MESSAGING_MIGRATIONS_ONLY, 0",
        "MESSAGING_MANAGEMENT_URI, 'http://a:15672, http://b:15672'",
        "EDGE_LOG_FORMAT, json"
    })
    void what_always_had_its_effect_still_has(String variable, String value) {
        start(variables(Map.of(variable, value)));
    }

    private static String refusal(Map<String, Object> variables) {
        Throwable thrown = catchThrowable(() -> start(variables(variables)));
        return Stream.iterate(thrown, it -> it != null, Throwable::getCause)
                .filter(WrongSettingsException.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new AssertionError("it was not refused", thrown))
                .getMessage();
    }

    private static PropertySource variables(Map<String, Object> variables) {
        return PropertySource.of("an environment", variables, PropertyConvention.ENVIRONMENT_VARIABLE);
    }

    private static void start(PropertySource settings) {
        ApplicationContext.builder("test").propertySources(settings).start().close();
    }
}
