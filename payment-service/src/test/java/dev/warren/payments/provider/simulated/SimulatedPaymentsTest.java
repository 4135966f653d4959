package dev.warren.payments.provider.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.Provider;
import dev.warren.payments.ForgetfulProvider;
import dev.warren.payments.provider.ProviderChoice;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimulatedPaymentsTest {

    @Test
    void the_simulated_provider_never_takes_the_place_of_the_chosen_one() {
        var simulated = new SimulatedProvider(null, Duration.ZERO, time -> {});
        var payments = new SimulatedPayments(simulated, new ProviderChoice(Provider.STRIPE), false);

        assertThatThrownBy(payments::checkAtStartup)
                .hasMessageStartingWith("PROVIDER_MISSING: payments.provider is stripe");
    }

    @ParameterizedTest
    @EnumSource
    void another_bean_starts_with_any_setting(Provider chosen) {
        var real = new ForgetfulProvider(InstantSource.system(), false, false);
        var payments = new SimulatedPayments(real, new ProviderChoice(chosen), true);

        payments.checkAtStartup();

        assertThat(payments.areInUse()).isFalse();
    }
}
