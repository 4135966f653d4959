package dev.warren.users;

import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.Stage;
import java.util.List;
import java.util.Map;
import java.util.Set;

class FixturesIT extends FixtureTest {

    FixturesIT() {
        super(new UserStage());
    }

    /** Registers a user with the credit limit that leads to the recorded outcome. */
    static final class UserStage extends Stage {

        UserStage() {
            super(
                    UserService.DESCRIPTION.participant().name(),
                    UserService.DESCRIPTION.participant().consumes(),
                    vhost -> Definitions.of(
                            vhost, List.of(UserService.DESCRIPTION.participant()), ShopEvents.names(), Set.of()));
        }

        @Override
        protected Map<String, ?> configuration(Flow flow) {
            boolean isWaived = flow.events().stream().anyMatch(it -> it.data().has("waived"));
            return Map.of("users.credit-limits", !isWaived);
        }

        @Override
        protected void prepare(Flow flow, Scene scene) {
            if (flow.publishes("user.credit-refused", "UNKNOWN_USER")) {
                return;
            }
            var total = flow.events().stream()
                    .flatMap(it -> it.data().findValues("total").stream())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("The recording has no event with the order's total."));
            String currency = total.get("currency").asText();
            String amount = total.get("amount").asText();
            if (flow.publishes("user.credit-refused", "CURRENCY_MISMATCH")) {
                currency = currency.equals("USD") ? "EUR" : "USD";
                amount = "0";
            } else if (flow.publishes("user.credit-refused", "INSUFFICIENT_CREDIT")) {
                amount = "0";
            }
            var user = scene.client().post("/users", """
                    {"name":"Ada","email":"ada@example.org","creditLimit":{"amount":"%s","currency":"%s"}}""".formatted(amount, currency));
            scene.bind(flow.user(), user.id());
        }
    }
}
