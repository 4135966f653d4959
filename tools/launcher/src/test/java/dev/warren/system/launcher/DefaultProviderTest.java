package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultProviderTest {

    private static final State SECURED = State.NOTHING
            .with(new State.Broker(State.BrokerKind.FOUND, "127.0.0.1", 5672, "warren", "", "", null, List.of()))
            .with(new State.Mail(1025, "http://127.0.0.1:8025", new RunningProcess(1, "ended")))
            .withSecurity(true, false);

    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({
        "INFO_TEAM,                      a,         simulated",
        "PAYMENTS_PROVIDER,              '',        simulated",
        "PAYMENTS_PROVIDER,              stripe,    stripe",
        "PAYMENTS_STRIPE_KEY,            rk_test_1, ",
        "PAYMENTS_STRIPE_WEBHOOK_SECRET, whsec_1,   ",
        "MICRONAUT_CONFIG_FILES,         shop.yml,  "
    })
    void a_secured_shop_simulates_only_if_nothing_can_name_another_provider(String name, String value, String provider)
            throws IOException {
        var home = new Home(project);

        Parts.of(home, Map.of(name, value)).services().handOver(Service.PAYMENT, SECURED);

        var environment = new Properties();
        try (var file = Files.newBufferedReader(home.ide().resolve("payment-service.properties"))) {
            environment.load(file);
        }
        assertThat(environment.getProperty("PAYMENTS_PROVIDER")).isEqualTo(provider);
    }

    @Test
    void a_provider_in_the_sources_is_not_overridden() {
        var secured = Map.of("MICRONAUT_SECURITY_ENABLED", "true");
        assertThat(DefaultProvider.variables(new Home(Path.of("../..")), secured))
                .containsValue("simulated");

        PrivateFile.write(
                project.resolve("payment-service/src/main/resources/application.yml"),
                "payments:\n  provider: stripe\n");

        assertThat(DefaultProvider.variables(new Home(project), secured)).isEmpty();
    }

    @Test
    void a_shop_that_had_the_keys_of_stripe_simulates_only_by_name() {
        var home = new Home(project);
        var settings = new LaunchSettings(Map.of("PAYMENTS_PROVIDER", "stripe", "PAYMENTS_STRIPE_KEY", "rk_test_1"));
        PreviousStart.record(home, SECURED, settings, settings);
        PreviousStart previous = PreviousStart.load(home);

        assertThatThrownBy(() -> DefaultProvider.requireChoiceAfterStripe(previous, Map.of()))
                .hasMessageContainingAll("PROVIDER_NOT_CHOSEN", "PAYMENTS_STRIPE_KEY", "PAYMENTS_PROVIDER=simulated");
        assertThatCode(() ->
                        DefaultProvider.requireChoiceAfterStripe(previous, Map.of("PAYMENTS_PROVIDER", "simulated")))
                .doesNotThrowAnyException();
    }
}
