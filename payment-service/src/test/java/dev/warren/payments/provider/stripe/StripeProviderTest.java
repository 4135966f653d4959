package dev.warren.payments.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.Provider;
import dev.warren.local.Await;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.local.stripe.Webhooks;
import dev.warren.payments.Fixtures;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderContract;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Stripe's own library, over HTTP, against the stand-in. */
class StripeProviderTest extends ProviderContract {
    private volatile Instant now = Fixtures.START;

    @AutoClose
    private final StripeStandIn stripe = new StripeStandIn(() -> now);

    private final StripeEvents events = events(StripeGate.KEY, false);
    private final StripeProvider provider = new StripeProvider(events.api(), events.settings());

    private StripeEvents events(String key, boolean live) {
        var settings = new StripeSettings(
                key,
                Webhooks.SECRET,
                live,
                "https://shop.example/back",
                stripe.uri().toString(),
                10_000,
                Duration.ofMinutes(5));
        return new StripeEvents(new StripeApi(settings, Await.LIMIT), settings, Clock.fixed(now, ZoneOffset.UTC));
    }

    @Override
    protected PaymentProvider provider() {
        return provider;
    }

    @Override
    protected long held() {
        return stripe.books().lines().stream()
                .mapToLong(StripeBooks.Line::amount)
                .sum();
    }

    private String opened(String method) {
        return ((CaptureAnswer.Opened) certain(() -> provider.capture(charge(method, 1, null)))).reference();
    }

    private void eachWriteOnce(Luck luck) {
        Set<String> had = ConcurrentHashMap.newKeySet();
        stripe.luck(request -> request.startsWith("POST") && had.add(request) ? luck : Luck.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_MANY", "UNREACHABLE", "FAILS_BEFORE", "FAILS_AFTER", "CUT", "LATE"})
    void a_second_card_pays_once_and_is_refunded_once_whatever_befalls_each_call(Luck luck) {
        eachWriteOnce(luck);
        String intent = opened("pm_card_chargeDeclined");
        assertThat(certain(() -> provider.capture(charge("pm_card_chargeDeclined", 1, intent))))
                .isEqualTo(new Waiting(Stage.ANOTHER_METHOD));

        eachWriteOnce(luck);
        assertThat(certain(() -> provider.capture(charge("pm_card_visa", 2, intent))))
                .isEqualTo(new Taken(intent));
        assertThat(certain(() -> provider.refund("refund", intent, Fixtures.TOTAL))
                        .counts())
                .isTrue();

        assertThat(stripe.books().lines()).extracting(StripeBooks.Line::amount).containsExactly(4250L, -4250L);
    }

    @Test
    void a_part_that_was_answered_500_waits_for_its_key_to_run_out_and_is_then_made_once() {
        String intent = paid("pm_card_visa");
        eachWriteOnce(Luck.FAILS_BEFORE);
        assertThat(certain(() -> provider.refund("part", intent, TEN)).status()).isEqualTo(RefundStatus.ASKED);

        for (int day = 0; day < 2; day++) {
            now = now.plus(Duration.ofHours(25));
            provider.refund("part", intent, TEN);
            assertThat(held()).isEqualTo(3250);
        }
    }

    @Test
    void a_cancellation_ends_an_authentication_for_good() {
        String intent = opened("pm_card_threeDSecure2Required");
        assertThat(pay("pm_card_threeDSecure2Required")).isEqualTo(new Waiting(Stage.AUTHENTICATION));
        assertThat(provider.authentication(intent)).isPresent();

        assertThat(provider.cancel(intent)).isEqualTo(new Refused());

        assertThat(provider.capture(charge("pm_card_visa", 2, intent))).isEqualTo(new Refused());
        assertThat(held()).isZero();
    }

    @Test
    void a_debit_cannot_be_called_back() {
        String intent = opened(StripeBooks.debit(Fixtures.USER));
        assertThat(pay(StripeBooks.debit(Fixtures.USER)))
                .isEqualTo(provider.cancel(intent))
                .isEqualTo(new Waiting(Stage.BANK));

        stripe.books().decide(intent, true);

        assertThat(provider.cancel(intent)).isEqualTo(new Taken(intent));
    }

    @Test
    void a_debit_without_a_mandate_asks_for_another_method() {
        assertThat(pay("pm_sepa_debit")).isEqualTo(new Waiting(Stage.ANOTHER_METHOD));
    }

    @Test
    void nobody_pays_with_what_another_has_saved() {
        assertThat(pay("pm_card_savedElsewhere")).isEqualTo(new Refused());
    }

    @Test
    void a_late_failure_is_found_without_its_webhook() {
        String intent = paid("pm_card_refundFail");
        var refund = provider.refund("part", intent, TEN);
        assertThat(events.since(now)).isEmpty();

        stripe.books().decide(refund.reference(), false);

        assertThat(events.since(now)).containsExactly(new StripeEvents.Signal(intent, true));
        assertThat(events.since(now.plusSeconds(1))).isEmpty();
    }

    @Test
    void a_webhook_counts_if_it_is_signed_young_and_of_our_mode() {
        String event = "{\"livemode\":false,\"data\":{\"object\":{\"object\":\"payment_intent\",\"id\":\"pi_ü\"}}}";
        String live = event.replace("false", "true");

        assertThat(events.verified(event, Webhooks.signature(event, now.minusSeconds(300))))
                .contains(new StripeEvents.Signal("pi_ü", false));
        assertThat(events.verified(live, Webhooks.signature(live, now))).isEmpty();
        assertThat(List.of(
                        Webhooks.signature(event, now.minusSeconds(301)),
                        Webhooks.signature(live, now),
                        "",
                        "t",
                        "t=x",
                        "t=1,v1"))
                .allSatisfy(it -> assertThat(events.verified(event, it)).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"sk_live_hush, false", "rk_test_hush, true", "pk_test_hush, false", "rk_test_hush, false", ", false"})
    void with_a_wrong_key_nothing_starts_and_the_key_is_not_told(String key, boolean live) {
        assertThatThrownBy(() -> events(key, live).requireKey())
                .hasMessageContaining("payments.stripe.key must")
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @CsvSource({
        "EUR 0.50, 50",
        "JPY 50, 50",
        "ISK 5, 500",
        "UGX 5, 500",
        "MGA 7, 7",
        "KWD 1.230, 1230",
        "EUR 0.49,",
        "GBP 0.29,",
        "JPY 49,",
        "MGA 7.20,",
        "KWD 1.234,",
        "IQD 1,",
        "CLF 1,"
    })
    void an_amount_is_in_stripes_units_or_refused(String text, Long minor) {
        Money amount = Money.parse(text);
        assertThat(Provider.STRIPE.refusesCharge(amount).isPresent()).isEqualTo(minor == null);
        if (minor != null) {
            assertThat(StripeApi.minor(amount)).isEqualTo(minor);
            assertThat(StripeApi.money(minor, text.substring(0, 3))).isEqualTo(amount);
        }
    }
}
