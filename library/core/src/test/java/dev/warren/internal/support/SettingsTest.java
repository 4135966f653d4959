package dev.warren.internal.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.runtime.EngineSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    @Test
    void what_nobody_sets_is_as_usual() {
        var usual = Settings.read(MessagingConfiguration.class, (name, type) -> null);

        assertThat(usual.batchSize()).isEqualTo(256);
        assertThat(usual.deadlineInterval()).isEqualTo(Duration.ofMillis(200));
        assertThat(usual.versions()).isEmpty();
        assertThat(usual.migrations()).isEqualTo(MigrationsConfiguration.BY_APPLICATION);
    }

    @Test
    void what_is_set_is_found_by_its_name_and_bounds_belong_to_what_is_allowed() {
        var set = Map.of(
                "messaging.outbox.claim-age",
                Duration.ofSeconds(7),
                "messaging.versions",
                List.of("a.b.v1"),
                "messaging.batch-size",
                1,
                "messaging.prefetch",
                65_535);
        var settings = Settings.read(MessagingConfiguration.class, (name, type) -> set.get(name));

        assertThat(settings.outbox().claimAge()).isEqualTo(Duration.ofSeconds(7));
        assertThat(settings.versions()).containsExactly("a.b.v1");
        assertThat(settings.batchSize()).isEqualTo(1);
        assertThat(settings.prefetch()).isEqualTo(65_535);
    }

    @ParameterizedTest
    @CsvSource({
        "messaging.batch-size, 0, 1..10000",
        "messaging.batch-size, 10001, 1..10000",
        "messaging.prefetch, 0, 1..65535",
        "messaging.deadline-interval, PT0.009S, 10ms..1m",
        "messaging.effect-concurrency, 0, 1..10000",
        "messaging.effect-backlog, 1, 2..1000000",
        "messaging.probe-interval, PT0S, 10ms..5m",
        "messaging.bindings-interval, PT0S, 100ms..1h",
        "messaging.outbox.capacity, 0, 1..10000000",
        "messaging.outbox.memory, 0, 1..1000000",
        "messaging.outbox.window, 0, 1..100000",
        "messaging.outbox.claim-age, PT0S, 100ms..1h",
        "messaging.outbox.confirm-timeout, PT0S, 1s..5m",
        "messaging.retention.inbox, P7D, 8d..3650d",
        "messaging.retention.suspects, PT0S, 1d..3650d",
        "messaging.retention.dead-letters, PT0S, 1d..3650d",
        "messaging.retention.audit, PT0S, 1d..3650d",
        "messaging.retention.interval, PT0S, 1s..1d",
        "messaging.retention.batch-size, 99, 100..100000",
        "messaging.registry.interval, PT0S, 50ms..10m",
        "messaging.registry.expiry, PT9S, 'at least twice messaging.registry.interval (5s) and at most 1h,'",
        "messaging.registry.expiry, PT3601S, 'at least twice messaging.registry.interval (5s) and at most 1h,'"
    })
    void a_value_out_of_bounds_is_refused_with_its_key_bounds_and_value(String key, String text, String bounds) {
        Object value = text.startsWith("P") ? Duration.parse(text) : Integer.valueOf(text);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EngineSettings.GROUPS.forEach(
                        group -> Settings.read(group, (name, type) -> name.equals(key) ? value : null)))
                .withMessage("%s must be %s but was %s".formatted(key, bounds, Settings.written(value)));
    }
}
