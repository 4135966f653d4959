package dev.warren.payments;

import dev.warren.events.Catalogue;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Stage;
import dev.warren.messaging.topology.Definitions;
import java.util.List;
import java.util.Set;

class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new PaymentStage());
    }

    /** The simulated provider, which goes by the payment method of the flow. */
    static final class PaymentStage extends Stage {

        PaymentStage() {
            super(
                    PaymentService.PARTICIPANT.name(),
                    PaymentService.PARTICIPANT.consumes(),
                    vhost -> Definitions.of(vhost, List.of(PaymentService.PARTICIPANT), Catalogue.names(), Set.of()));
        }

        @Override
        protected String unfinished() {
            return "select count(*) from payments where status in ('CAPTURING', 'REFUNDING')";
        }
    }
}
