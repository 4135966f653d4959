package dev.warren.payments.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.StripeClient;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.PaymentIntentSearchParams;
import com.stripe.param.RefundListParams;
import com.stripe.service.V1Services;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.payments.Fixtures;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fake's lists and search, read with Stripe's own library, behave as Stripe documents them. */
@Tag("slow")
class FakeStripeQueriesTest {
    private volatile Instant now = Fixtures.START;

    @AutoClose
    private final StripeStandIn stripe = new StripeStandIn(() -> now);

    private final V1Services api = StripeClient.builder()
            .setApiKey(StripeGate.KEY)
            .setApiBase(stripe.uri().toString())
            .build()
            .v1();

    /** Stripe's library formats indexes in the default locale, which {@link StripeApi} corrects when it is loaded. */
    @BeforeAll
    static void useLatinDigits() throws IllegalAccessException {
        MethodHandles.lookup().ensureInitialized(StripeApi.class);
    }

    private String create(String order) throws StripeException {
        now = now.plusSeconds(1);
        return api.paymentIntents()
                .create(PaymentIntentCreateParams.builder()
                        .setAmount(1000L)
                        .setCurrency("eur")
                        .setPaymentMethod("pm_card_visa")
                        .putMetadata("order_id", order)
                        .build())
                .getId();
    }

    private List<PaymentIntent> search(String query) throws StripeException {
        var found = new ArrayList<PaymentIntent>();
        api.paymentIntents()
                .search(PaymentIntentSearchParams.builder()
                        .setQuery(query)
                        .setLimit(1L)
                        .build())
                .autoPagingIterable()
                .forEach(found::add);
        return found;
    }

    @Test
    void a_list_shows_a_period_at_once_with_the_newest_first() throws StripeException {
        var ids = new ArrayList<String>();
        for (int i = 0; i < 8; i++) {
            ids.add(create("a"));
        }
        var period = PaymentIntentListParams.builder()
                .setLimit(2L)
                .setCreated(PaymentIntentListParams.Created.builder()
                        .setGte(Fixtures.START.getEpochSecond() + 2)
                        .setLt(now.getEpochSecond())
                        .build());

        var first = api.paymentIntents().list(period.build());
        var last = api.paymentIntents().list(period.setStartingAfter(ids.get(3)).build());

        assertThat(first.getData()).extracting(PaymentIntent::getId).containsExactly(ids.get(6), ids.get(5));
        assertThat(first.getHasMore()).isTrue();
        assertThat(last.getData()).extracting(PaymentIntent::getId).containsExactly(ids.get(2), ids.get(1));
        assertThat(last.getHasMore()).isFalse();
        assertThatThrownBy(() -> api.paymentIntents().list(period.setLimit(101L).build()))
                .isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void the_refunds_of_the_account_are_listed_with_their_intents() throws StripeException {
        String intent = create("a");
        api.paymentIntents().confirm(intent);
        stripe.books().refundInDashboard(intent, 100);

        var refunds = api.refunds()
                .list(RefundListParams.builder()
                        .addExpand("data.payment_intent")
                        .build());

        assertThat(refunds.getData())
                .extracting(it -> it.getPaymentIntentObject().getMetadata().get("order_id"))
                .containsExactly("a");
    }

    @Test
    void a_search_filters_by_an_earlier_state_and_returns_the_present_one() throws StripeException {
        String first = create("a");
        create("b");
        String second = create("a");
        assertThat(search("metadata['order_id']:'a'")).isEmpty();

        now = now.plusSeconds(60);
        api.paymentIntents().confirm(first);
        assertThat(search("metadata['order_id']:'a'"))
                .extracting(it -> it.getId() + " " + it.getStatus())
                .containsExactly(second + " requires_confirmation", first + " succeeded");
        assertThat(search("status:'succeeded' AND amount>=1000")).isEmpty();

        stripe.books().searchDelay(Duration.ZERO);
        assertThat(search("status:'succeeded' AND amount>=1000")).hasSize(1);
        assertThatThrownBy(() -> search("amount>1 AND amount<5 OR amount:7"))
                .isInstanceOf(InvalidRequestException.class);
    }
}
