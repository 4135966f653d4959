package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.shop.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LaunchSettingsTest {

    private static final LaunchSettings EARLIER = of(Map.of("ORDERS_PAYMENT_DEADLINE", "30s", "SHLVL", "1"));

    private static LaunchSettings of(Map<String, String> environment) {
        return LaunchSettings.in(environment, Service.ALL);
    }

    @Test
    void another_terminal_or_the_same_value_changes_nothing() {
        for (var environment :
                List.of(Map.of("SHLVL", "2", "WARREN_TEST_DATA", "/tmp"), Map.of("ORDERS_PAYMENT_DEADLINE", "30s"))) {
            assertThat(of(environment).changedFor(Service.ORDER, EARLIER)).isEmpty();
        }
    }

    @Test
    void a_setting_concerns_the_service_with_its_prefix_or_all_services() {
        var given = of(Map.of("ORDERS_PAYMENT_DEADLINE", "40s", "MESSAGING_PREFETCH", "9"));

        assertThat(given.changedFor(Service.ORDER, EARLIER))
                .containsExactly("MESSAGING_PREFETCH", "ORDERS_PAYMENT_DEADLINE");
        assertThat(given.changedFor(Service.USER, EARLIER)).containsExactly("MESSAGING_PREFETCH");
    }

    @Test
    void another_server_is_not_a_setting_that_a_restart_could_apply() {
        var given = of(Map.of("WARREN_JDBC_URL_USERS", "jdbc:postgresql://127.0.0.1/users"));

        assertThat(given.changedFor(Service.USER, EARLIER)).isEmpty();
        assertThat(given.changedServersOf(Service.USER, EARLIER)).containsExactly("WARREN_JDBC_URL_USERS");
        assertThat(given.changedServersOf(Service.ORDER, EARLIER)).isEmpty();
    }
}
