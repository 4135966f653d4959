package dev.warren.payments.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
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
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.DeclineReason;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderContract;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Stripe's own library, over HTTP, against the stand-in. */
@Tag("slow")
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
                .isEqualTo(new Waiting(Stage.ANOTHER_METHOD, DeclineReason.DECLINED));

        eachWriteOnce(luck);
        assertThat(certain(() -> provider.capture(charge("pm_card_visa", 2, intent))))
                .isEqualTo(new Taken(intent, "pm_card_visa"));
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
    void the_payment_carries_the_reference_and_keeps_the_keys_of_a_request_without_it() throws Exception {
        String method = "pm_card_threeDSecure2Required";
        String intent = opened(method);
        pay(method);

        assertThat(provider.capture(withReference(method, null))).isEqualTo(new CaptureAnswer.Opened(intent, true));
        assertThat(provider.capture(withReference(method, intent))).isEqualTo(new Waiting(Stage.AUTHENTICATION));

        assertThat(events.api().v1().paymentIntents().retrieve(intent).getMetadata())
                .containsEntry("reference", "cart 1&a=[b]")
                .containsEntry("order_id", Fixtures.ORDER.toString());
    }

    private static Charge withReference(String method, String intent) {
        return new Charge(
                Fixtures.ORDER, Fixtures.USER, Fixtures.TOTAL, method, 1, intent, null, false, null, "cart 1&a=[b]");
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

        assertThat(provider.cancel(intent)).isEqualTo(new Taken(intent, StripeBooks.debit(Fixtures.USER)));
    }

    @ParameterizedTest
    @CsvSource({
        "pm_sepa_debit, METHOD_UNUSABLE",
        "pm_link, METHOD_UNUSABLE",
        "pm_card_savedElsewhere, METHOD_UNUSABLE",
        "ctoken_card_savedElsewhere_1, METHOD_UNUSABLE",
        "pm_Gone, METHOD_UNUSABLE",
        "ctoken_Expired, METHOD_UNUSABLE",
        "ctoken_card_chargeDeclinedInsufficientFunds_1, INSUFFICIENT_FUNDS",
        "pm_card_chargeDeclinedStolenCard, DECLINED"
    })
    void after_a_first_method_that_fails_the_customer_gets_a_safe_reason_and_pays_with_link(
            String method, DeclineReason reason) {
        String intent = opened(method);

        assertThat(provider.capture(charge(method, 1, intent))).isEqualTo(new Waiting(Stage.ANOTHER_METHOD, reason));
        assertThat(held()).isZero();
        assertThat(provider.capture(charge("ctoken_link_2", 2, intent))).isEqualTo(new Taken(intent, "pm_link"));
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_MANY", "UNREACHABLE", "FAILS_BEFORE", "FAILS_AFTER", "CUT"})
    void a_confirmation_token_pays_once_whatever_befalls_each_call(Luck luck) {
        eachWriteOnce(luck);

        assertThat(pay("ctoken_card_visa_1")).isInstanceOf(Taken.class);
        assertThat(held()).isEqualTo(4250);
    }

    @Test
    void a_repeated_confirmation_reports_the_present_state_and_not_the_stored_response() {
        var charge = charge("ctoken_card_threeDSecure2Required_1", 1, opened("any"));
        provider.capture(charge);
        stripe.books().decide(charge.reference(), false);

        assertThat(provider.capture(charge))
                .isEqualTo(new Waiting(Stage.ANOTHER_METHOD, DeclineReason.AUTHENTICATION_FAILED));
    }

    @ParameterizedTest
    @CsvSource({
        "ctoken_card_threeDSecure2Required_1, AUTHENTICATION, use_stripe_sdk, false",
        "ctoken_ideal_1, AUTHENTICATION, redirect_to_url, true",
        "pm_multibanco, INSTRUCTIONS, multibanco_display_details, true"
    })
    void every_action_has_a_secret_or_a_url_and_can_be_abandoned_for_another_method(
            String method, Stage stage, String type, boolean hasUrl) {
        String intent = opened(method);
        assertThat(provider.capture(charge(method, 1, intent))).isEqualTo(new Waiting(stage));

        var action = provider.authentication(intent).orElseThrow();

        assertThat(action.type()).isEqualTo(type);
        assertThat(action.url() != null).isEqualTo(hasUrl);
        assertThat(action.clientSecret()).startsWith(intent + "_secret_");
        assertThat(action.toString()).doesNotContain("_secret_");
        assertThat(provider.capture(charge("pm_Gone", 2, intent)))
                .isEqualTo(new Waiting(stage, DeclineReason.METHOD_UNUSABLE));
        assertThat(provider.capture(charge("pm_card_visa", 3, intent))).isEqualTo(new Taken(intent, "pm_card_visa"));
        assertThat(provider.authentication(intent)).isEmpty();
    }

    @Test
    void a_refund_is_not_sent_if_the_dashboard_has_left_too_little() {
        String intent = paid("pm_card_visa");
        stripe.books().refundInDashboard(intent, 3300);
        stripe.luck(request -> request.startsWith("POST") ? Luck.UNREACHABLE : Luck.NONE);

        assertThat(provider.refund("part", intent, TEN).status()).isEqualTo(RefundStatus.WITHDRAWN);
    }

    @Test
    void a_partial_refund_that_got_a_500_waits_until_stripe_forgets_it_and_is_then_made_once() {
        String intent = paid("pm_card_visa");
        eachWriteOnce(Luck.FAILS_BEFORE);

        assertThat(certain(() -> provider.refund("part", intent, TEN)).status()).isEqualTo(RefundStatus.ASKED);
        assertThat(held()).isEqualTo(4250);

        stripe.expireFailedRefunds();

        assertThat(provider.refund("part", intent, TEN).status()).isEqualTo(RefundStatus.PENDING);
        assertThat(held()).isEqualTo(3250);
    }

    @Test
    void a_dashboard_refund_between_the_reading_and_the_request_is_no_failure() {
        String intent = paid("pm_card_visa");
        stripe.luck(request -> {
            if (request.equals("POST /v1/refunds")) {
                stripe.books().refundInDashboard(intent, 4000);
            }
            return Luck.NONE;
        });

        assertThat(provider.refund("part", intent, TEN).status()).isEqualTo(RefundStatus.WITHDRAWN);
    }

    @Test
    void a_cancelled_refund_is_found_without_its_webhook() {
        String intent = paid("pm_card_visa");
        stripe.books().cancelRefund(provider.refund("part", intent, TEN).reference());

        assertThat(events.since(now, time -> false)).containsExactly(new StripeEvents.Signal(intent, true));
        assertThat(provider.look(intent).refunds(RefundStatus.CANCELLED)).hasSize(1);
    }

    @Test
    void a_dispute_stops_refunds_and_shows_its_changes() {
        String intent = paid("pm_card_createDispute");
        assertThat(provider.refund("part", intent, TEN).status()).isEqualTo(RefundStatus.WITHDRAWN);

        String id = provider.look(intent).disputes().getFirst().reference();
        stripe.books().updateDispute(id, "under_review", null);

        assertThat(provider.look(intent).disputes())
                .containsExactly(new Dispute(id, Fixtures.TOTAL, now, null, "under_review", null));
    }

    @Test
    void an_inquiry_allows_refunds_until_it_becomes_a_chargeback() {
        String intent = paid("pm_card_createDisputeInquiry");
        assertThat(provider.look(intent).hasOpenDispute()).isTrue();
        assertThat(provider.refund("first", intent, TEN).counts()).isTrue();

        stripe.books().decide(provider.look(intent).disputes().getFirst().reference(), false);

        assertThat(provider.refund("second", intent, TEN).status()).isEqualTo(RefundStatus.WITHDRAWN);
    }

    @Test
    void a_refund_shows_that_it_waits_for_the_balance() {
        String intent = paid("pm_card_visa");
        stripe.books().lowBalance(true);

        Refund waiting = provider.refund("part", intent, TEN);

        assertThat(waiting.awaitsFunds()).isTrue();
        stripe.books().decide(waiting.reference(), true);
        assertThat(provider.look(intent).refunds()).containsExactly(waiting.with(RefundStatus.SUCCEEDED));
    }

    @Test
    void the_refund_of_a_method_without_refunds_fails() {
        String intent = opened("pm_boleto");
        assertThat(provider.capture(charge("pm_boleto", 1, intent))).isEqualTo(new Waiting(Stage.INSTRUCTIONS));
        stripe.books().decide(intent, true);

        assertThat(provider.refund("part", intent, TEN).status()).isEqualTo(RefundStatus.FAILED);
    }

    @Test
    void fields_that_may_be_null_are_null() {
        var responses = Map.of(
                "/v1/refunds", """
                        {"object":"list","has_more":false,"data":[{"object":"refund","id":"re_1","amount":1000,"currency":"eur",
                        "status":null,"metadata":null,"payment_intent":null}]}""",
                "/v1/disputes", """
                        {"object":"list","has_more":false,"data":[]}""",
                "/v1/payment_intents/pi_1", """
                        {"object":"payment_intent","id":"pi_1","status":"requires_action","next_action":null,"client_secret":null}""");
        var sparse = new StripeProvider(
                new StripeApi(events.settings(), Await.LIMIT, new HttpClient() {
                    @Override
                    public StripeResponse request(StripeRequest request) {
                        return new StripeResponse(
                                200,
                                HttpHeaders.of(Map.of()),
                                responses.get(request.url().getPath()));
                    }
                }),
                events.settings());

        assertThat(sparse.look("pi_1").refunds())
                .containsExactly(new Refund("re_1", TEN, RefundStatus.PENDING, "re_1"));
        assertThat(sparse.authentication("pi_1")).contains(new NextAction(null, null, null));
        assertThat(sparse.capture(
                        new Charge(Fixtures.ORDER, Fixtures.USER, TEN, "pm_1", 1, "pi_1", null, true, null, null)))
                .isEqualTo(new Waiting(Stage.AUTHENTICATION));
    }

    @ParameterizedTest
    @CsvSource({
        "POST /v1/payment_intents, write access to PaymentIntents",
        "POST /v1/refunds, write access to Charges and Refunds",
        "GET /v1/payment_methods, read access to PaymentMethods",
        "GET /v1/disputes, read access to Disputes",
        "GET /v1/events, read access to Events"
    })
    void the_start_names_a_missing_permission(String forbidden, String permission) {
        StripePermissions.require(events.api());
        stripe.luck(request -> request.startsWith(forbidden) ? Luck.FORBIDDEN : Luck.NONE);

        assertThatThrownBy(() -> StripePermissions.require(events.api()))
                .hasMessageEndingWith("grant it " + permission);
    }

    @Test
    void a_late_failure_is_found_without_its_webhook() {
        String intent = paid("pm_card_refundFail");
        var refund = provider.refund("part", intent, TEN);
        assertThat(events.since(now, time -> false)).isEmpty();
        assertThat(events.since(now, now::equals)).as("in a lost period").hasSize(1);

        stripe.books().decide(refund.reference(), false);

        assertThat(events.since(now, time -> false)).containsExactly(new StripeEvents.Signal(intent, true));
        assertThat(events.since(now.plusSeconds(1), time -> false)).isEmpty();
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
        assertThatThrownBy(() -> StripePermissions.require(events(key, live).api()))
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
