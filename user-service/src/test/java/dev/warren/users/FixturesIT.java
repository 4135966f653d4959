package dev.warren.users;

import dev.warren.events.Catalogue;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.Stage;
import dev.warren.messaging.topology.Definitions;
import java.util.List;
import java.util.Set;

// manual:begin
class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new UserStage());
    }

    /** Registers a user with the credit limit that leads to the recorded outcome. */
    static final class UserStage extends Stage {

        UserStage() {
            super(
                    UserService.PARTICIPANT.name(),
                    UserService.PARTICIPANT.consumes(),
                    vhost -> Definitions.of(vhost, List.of(UserService.PARTICIPANT), Catalogue.names(), Set.of()));
        }

        @Override
        protected void prepare(Flow flow, Scene scene) {
            if (flow.publishes("user.credit-refused", "UNKNOWN_USER")) {
                return;
            }
            String currency = flow.publishedBy("order-service")
                    .getFirst()
                    .data()
                    .at("/total/currency")
                    .asText();
            String other = currency.equals("USD") ? "EUR" : "USD";
            var user = scene.client().post("/users", """
                    {"name":"Ada","email":"ada@example.org","creditLimit":{"amount":"%s","currency":"%s"}}""".formatted(
                            flow.publishes("user.credit-refused", "INSUFFICIENT_CREDIT") ? "0" : "100000000",
                            flow.publishes("user.credit-refused", "CURRENCY_MISMATCH") ? other : currency));
            scene.bind(flow.user(), user.id());
        }
    }
}
// manual:end
