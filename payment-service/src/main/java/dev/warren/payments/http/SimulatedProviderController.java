package dev.warren.payments.http;

import dev.warren.edge.security.Roles;
import dev.warren.payments.provider.simulated.SimulatedProvider;
import dev.warren.payments.provider.simulated.SimulatedProvider.Switches;
import dev.warren.payments.provider.stripe.StripeEvents;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Put;
import io.micronaut.security.annotation.Secured;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Injects faults into this instance's simulated provider, until the instance stops. */
@Controller("/simulated-provider")
@Secured(Roles.OPERATOR)
@Requires(missingBeans = StripeEvents.class)
class SimulatedProviderController {

    private final SimulatedProvider provider;

    SimulatedProviderController(SimulatedProvider provider) {
        this.provider = provider;
    }

    /**
     * The fault injection settings of the simulated payment provider. An omitted setting is turned off.
     *
     * @param declineRate the fraction of payments that are declined, 0 to 1
     * @param failureRate the fraction of calls that fail without any effect, 0 to 1
     * @param latency the delay added to every call, such as 250ms or 2s. If it exceeds
     *     {@code payments.provider.call-timeout}, every call times out
     * @param outage whether every call fails without any effect
     */
    @Introspected
    record SwitchesBody(
            @Nullable @DecimalMin("0") @DecimalMax("1") Double declineRate,
            @Nullable @DecimalMin("0") @DecimalMax("1") Double failureRate,

            @Nullable
            @Pattern(regexp = "\\d{1,5}(ms|s)", message = "must be a number with its unit, such as 250ms or 2s")
            String latency,

            @Nullable Boolean outage) {

        static SwitchesBody of(Switches switches) {
            return new SwitchesBody(
                    switches.declineRate(),
                    switches.failureRate(),
                    switches.latency().toMillis() + "ms",
                    switches.outage());
        }

        Switches toSwitches() {
            return new Switches(
                    declineRate == null ? 0 : declineRate,
                    failureRate == null ? 0 : failureRate,
                    latency == null ? Duration.ZERO : duration(latency),
                    outage != null && outage);
        }

        private static Duration duration(String text) {
            return text.endsWith("ms")
                    ? Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)))
                    : Duration.ofSeconds(Long.parseLong(text.substring(0, text.length() - 1)));
        }
    }

    /** Returns the fault injection settings of the simulated payment provider. */
    @Get
    SwitchesBody switches() {
        return SwitchesBody.of(provider.switches());
    }

    /**
     * Replaces all fault injection settings of the simulated payment provider. They apply to the instance that handles
     * the request, until it stops.
     */
    @Put
    SwitchesBody setSwitches(@Body @Valid SwitchesBody switches) {
        provider.set(switches.toSwitches());
        return switches();
    }
}
