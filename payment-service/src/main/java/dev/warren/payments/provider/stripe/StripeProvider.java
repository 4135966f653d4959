package dev.warren.payments.provider.stripe;

import static dev.warren.payments.provider.stripe.StripeIntents.standing;

import com.stripe.exception.CardException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.PaymentMethod;
import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentUpdateParams;
import com.stripe.service.PaymentIntentService;
import dev.warren.events.Provider;
import dev.warren.messaging.FailPoint;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One PaymentIntent for each order: created, stored, then confirmed. An intent is charged at most once, and every step begins with a look at it,
 * so an answer that was lost costs one GET however late that is.
 */
public final class StripeProvider implements PaymentProvider {
    private static final Logger log = LoggerFactory.getLogger(StripeProvider.class);
    /** Set together with a PaymentMethod: it tells an attempt that was declined from one that was not made yet. */
    private static final String ATTEMPT = "attempt";

    private static final String CONFIRMATION_TOKEN = "ctoken_";

    private final StripeApi api;
    private final PaymentIntentService intents;
    private final StripeReturns returns;
    private final String returnUrl;

    public StripeProvider(StripeApi api, StripeSettings settings) {
        this.api = api;
        this.intents = api.v1().paymentIntents();
        this.returns = new StripeReturns(api);
        this.returnUrl = Objects.requireNonNull(settings.returnUrl());
    }

    private interface Call<T> {
        T answer() throws StripeException;
    }

    private static <T> T certain(Call<T> call) {
        try {
            T answer = call.answer();
            FailPoint.EFFECT_UNANSWERED.reached();
            return answer;
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        }
    }

    @Override
    public CaptureAnswer capture(Charge charge) {
        return certain(() ->
                charge.reference() == null ? open(charge) : confirm(charge, intents.retrieve(charge.reference())));
    }

    /**
     * The intent has no method yet, so that an unusable first method is handled like any later one. Its payment method
     * types are those enabled in the Dashboard, which is also what the Payment Element offers.
     */
    private CaptureAnswer open(Charge charge) throws StripeException {
        if (Provider.STRIPE.refuses(charge.amount()).isPresent()) {
            return new Refused();
        }
        var intent = PaymentIntentCreateParams.builder()
                .setAmount(StripeApi.minor(charge.amount()))
                .setCurrency(charge.amount().getCurrencyUnit().getCode().toLowerCase(Locale.ROOT))
                .setAutomaticPaymentMethods(PaymentIntentCreateParams.AutomaticPaymentMethods.builder()
                        .setEnabled(true)
                        .build())
                .putMetadata("order_id", charge.orderId().toString())
                .build();
        try {
            // An intent whose id was lost is never confirmed. The key is not charge.key(), which Stripe may have stored
            // with the parameters of an instance that runs an earlier release.
            return new Opened(StripeApi.insist("intent-" + charge.orderId(), key -> intents.create(intent, key))
                    .getId());
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, charge.key());
            return new Refused();
        }
    }

    /** A saved method can be charged again and again by whoever knows its id, so it must name its user. */
    private static boolean mayPay(PaymentMethod method, Charge charge) {
        boolean may = method.getCustomer() == null
                || charge.userId().toString().equals(StripeApi.metadata(method.getMetadata(), "user_id"));
        if (!may) {
            log.warn(
                    "The saved payment method for order {} was refused because its metadata[user_id] in"
                            + " Stripe is not the id of the order's user",
                    charge.orderId());
        }
        return may;
    }

    private CaptureAnswer confirm(Charge charge, PaymentIntent intent) throws StripeException {
        if (charge.isSubmitted() || !StripeIntents.takesMethod(intent)) {
            return standing(intent);
        }
        try {
            return charge.method().startsWith(CONFIRMATION_TOKEN)
                    ? confirmToken(charge, intent)
                    : confirmMethod(charge, intent);
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, intent.getId());
            PaymentIntent now = intents.retrieve(intent.getId());
            return e instanceof CardException ? standing(now) : StripeIntents.afterUnusableMethod(now);
        }
    }

    /** Stripe accepts a ConfirmationToken only once, so a repetition never tries the card again. */
    private CaptureAnswer confirmToken(Charge charge, PaymentIntent intent) throws StripeException {
        return submit(
                charge,
                intent,
                charge.attempt(),
                PaymentIntentConfirmParams.builder().setConfirmationToken(charge.method()));
    }

    private CaptureAnswer confirmMethod(Charge charge, PaymentIntent found) throws StripeException {
        PaymentIntent intent = found;
        if (attemptOf(found) < charge.attempt()) {
            PaymentMethod method = api.v1().paymentMethods().retrieve(charge.method());
            if (!mayPay(method, charge)) {
                return StripeIntents.afterUnusableMethod(found);
            }
            var next = PaymentIntentUpdateParams.builder()
                    .setPaymentMethod(charge.method())
                    .setCustomer(method.getCustomer())
                    .putMetadata(ATTEMPT, Integer.toString(charge.attempt()))
                    .build();
            intent = StripeApi.insist(
                    "method-" + charge.orderId() + "-" + charge.attempt(),
                    key -> intents.update(found.getId(), next, key));
        }
        return intent.getStatus().equals("requires_confirmation")
                ? submit(charge, intent, attemptOf(intent), PaymentIntentConfirmParams.builder())
                : standing(intent);
    }

    private CaptureAnswer submit(
            Charge charge, PaymentIntent intent, int attempt, PaymentIntentConfirmParams.Builder method)
            throws StripeException {
        var confirmation = method.setReturnUrl(Objects.requireNonNullElse(charge.returnUrl(), returnUrl))
                .build();
        PaymentIntent confirmed = StripeApi.insist(
                "confirm-" + charge.orderId() + "-" + attempt,
                key -> intents.confirm(intent.getId(), confirmation, key));
        // A replayed response shows the intent as it was at the first request.
        return standing(
                StripeApi.isReplayed(confirmed.getLastResponse()) ? intents.retrieve(intent.getId()) : confirmed);
    }

    private static int attemptOf(PaymentIntent intent) {
        String attempt = StripeApi.metadata(intent.getMetadata(), ATTEMPT);
        return attempt != null && attempt.matches("[0-9]{1,9}") ? Integer.parseInt(attempt) : 0;
    }

    @Override
    public CaptureAnswer cancel(String reference) {
        return certain(() -> {
            var now = standing(intents.retrieve(reference));
            if (!(now instanceof Waiting it) || it.stage() == Stage.BANK) {
                return now;
            }
            try {
                // Under a new key each time: it cannot be done twice, and a refusal of yesterday must not be replayed.
                return standing(StripeApi.write("cancel-" + UUID.randomUUID(), key -> intents.cancel(reference, key)));
            } catch (StripeException e) {
                StripeApi.requireRefusal(e, reference);
                return standing(intents.retrieve(reference));
            }
        });
    }

    @Override
    public Optional<NextAction> authentication(String reference) {
        return StripeIntents.nextAction(certain(() -> intents.retrieve(reference)));
    }

    @Override
    public Refund refund(String key, String captureReference, Money amount) {
        return certain(() -> returns.refund(key, captureReference, amount));
    }

    @Override
    public Returns look(String captureReference) {
        return certain(() -> returns.look(captureReference));
    }
}
