package dev.warren.payments.provider.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.Provider;
import dev.warren.payments.ForgetfulProvider;
import dev.warren.payments.provider.ProviderChoice;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SimulatedPaymentsTest {

    @Test
    void the_simulated_provider_never_takes_the_place_of_the_chosen_one() {
        var simulated = new SimulatedProvider(null, Duration.ZERO, time -> {});
        var payments = new SimulatedPayments(simulated, new ProviderChoice(Provider.STRIPE), false, "");

        assertThatThrownBy(payments::checkAtStartup)
                .hasMessageStartingWith("PROVIDER_MISSING: payments.provider is stripe");
    }

    @ParameterizedTest
    @EnumSource
    void another_bean_starts_with_any_setting(Provider chosen) {
        var real = new ForgetfulProvider(InstantSource.system(), false, false);
        var payments = new SimulatedPayments(real, new ProviderChoice(chosen), true, "");

        payments.checkAtStartup();

        assertThat(payments.areInUse()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, '', security is on", "false, rk_test_1, payments.stripe.key is"})
    void a_shop_that_may_be_meant_to_take_money_simulates_only_if_that_is_chosen(
            boolean isSecured, String key, String cause) {
        var simulated = new SimulatedProvider(null, Duration.ZERO, time -> {});

        assertThatThrownBy(new SimulatedPayments(simulated, new ProviderChoice(null), isSecured, key)::checkAtStartup)
                .hasMessageContainingAll("PROVIDER_NOT_CHOSEN", cause, "PAYMENTS_PROVIDER=simulated");
        assertThatNoException()
                .isThrownBy(
                        new SimulatedPayments(simulated, new ProviderChoice(Provider.SIMULATED), isSecured, key)
                                ::checkAtStartup);
    }
}
