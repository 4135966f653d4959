package dev.warren.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Warren;
import dev.warren.events.OrderId;
import dev.warren.local.internal.service.RunningService;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.provider.simulated.SimulatedProvider;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The provider is away for a while: nobody pays twice, nobody is forgotten, and hardly anybody asks in vain. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ProviderAwayIT {

    private static final int WHILE_UP = 5;
    private static final int WHILE_AWAY = 300;

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(
            Map.of("test.provider", "switched", "messaging.prefetch", "50", "messaging.probe-interval", "500ms"));
    private final SwitchedProvider provider = service.bean(SwitchedProvider.class);

    /** The simulated provider behind a switch. */
    @Primary
    @Singleton
    @Requires(property = "test.provider", value = "switched")
    static final class SwitchedProvider implements PaymentProvider {

        private final SimulatedProvider provider;
        private final AtomicInteger inVain = new AtomicInteger();
        private final Set<String> keys = ConcurrentHashMap.newKeySet();
        private volatile boolean away;

        SwitchedProvider(SimulatedProvider provider) {
            this.provider = provider;
        }

        @Override
        public CaptureAnswer capture(Charge charge) {
            failIfAway(charge.key());
            return provider.capture(charge);
        }

        @Override
        public CaptureAnswer cancel(String reference) {
            return provider.cancel(reference);
        }

        @Override
        public Optional<NextAction> authentication(String reference) {
            return provider.authentication(reference);
        }

        @Override
        public Refund refund(String key, String captureReference, Money amount) {
            failIfAway(key);
            return provider.refund(key, captureReference, amount);
        }

        @Override
        public Returns look(String captureReference) {
            return provider.look(captureReference);
        }

        private void failIfAway(String key) {
            if (away) {
                inVain.incrementAndGet();
                keys.add(key);
                throw new OutcomeUnknownException("the provider is away");
            }
        }
    }

    @Test
    void requests_wait_in_the_queue_until_the_provider_is_back_and_each_is_captured_once() throws Exception {
        ask(WHILE_UP);
        await().until(() -> captures() == WHILE_UP);

        provider.away = true;
        List<OrderId> waiting = ask(WHILE_AWAY);
        await().until(() -> !isProviderUp());
        await().until(() -> provider.inVain.get() > provider.keys.size());
        int asked = provider.inVain.get();
        assertThat(surroundings.waiting(PaymentService.DESCRIPTION.participant().queue()))
                .as("left in the queue")
                .isGreaterThan(100);
        assertThat(asked).as("calls in vain").isLessThan(WHILE_AWAY);
        surroundings.cancel(waiting.getFirst());

        provider.away = false;
        await().until(() -> captures() == WHILE_UP + WHILE_AWAY);
        assertThat(isProviderUp()).isTrue();
        await().untilAsserted(() -> assertThat(
                        surroundings.eventsAbout(waiting.getFirst()).map(it -> it.type()))
                .containsExactly("payment.captured.v1", "payment.refunded.v1"));
        assertThat(surroundings.count("dead_letters")).isZero();
    }

    private List<OrderId> ask(int times) throws Exception {
        var orders = new ArrayList<OrderId>();
        for (int i = 0; i < times; i++) {
            orders.add(Infrastructure.newOrder());
            surroundings.requestPayment(orders.getLast(), "pm_card_visa");
        }
        return orders;
    }

    private boolean isProviderUp() {
        return !service.bean(Warren.class)
                .health()
                .get("payment-provider")
                .toString()
                .startsWith("down");
    }

    private long captures() {
        return surroundings.count("simulated_provider_ledger where kind = 'CAPTURE'");
    }
}
