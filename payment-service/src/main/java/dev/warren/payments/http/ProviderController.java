package dev.warren.payments.http;

import dev.warren.edge.security.Roles;
import dev.warren.payments.provider.simulated.SimulatedPayments;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;

/** Reports to the live page whether payments are simulated. */
@Hidden
@Controller("/page/api/provider")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
class ProviderController {

    @Introspected
    record ProviderView(boolean simulated) {}

    private final SimulatedPayments simulated;

    ProviderController(SimulatedPayments simulated) {
        this.simulated = simulated;
    }

    @Get
    ProviderView provider() {
        return new ProviderView(simulated.areInUse());
    }
}
