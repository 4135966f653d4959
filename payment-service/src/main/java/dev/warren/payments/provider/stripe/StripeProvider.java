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
import dev.warren.edge.support.CrashPoints;
import dev.warren.events.OrderId;
import dev.warren.events.Provider;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.PaymentRecords;
import dev.warren.payments.provider.PaymentRecords.Progress;
import dev.warren.payments.provider.PaymentRecords.Recorded;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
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

    /** Followed by the number of an attempt after the first, it names that attempt's PaymentMethod. */
    private static final String METHOD = "method_";

    private static final String ORDER_REFERENCE = "reference";

    private static final String CONFIRMATION_TOKEN = "ctoken_";

    private final StripeApi api;
    private final PaymentIntentService intents;
    private final StripeReturns returns;
    private final StripeRecords records;
    private final String returnUrl;
    private final Mode mode;

    public StripeProvider(StripeApi api, StripeSettings settings) {
        this.api = api;
        this.intents = api.v1().paymentIntents();
        this.returns = new StripeReturns(api);
        this.records = new StripeRecords(api);
        this.returnUrl = Objects.requireNonNull(settings.returnUrl());
        this.mode = settings.live() ? Mode.LIVE : Mode.TEST;
    }

    private interface Call<T> {
        T answer() throws StripeException;
    }

    private static <T> T certain(Call<T> call) {
        try {
            T answer = call.answer();
            CrashPoints.effectUnanswered();
            return answer;
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        }
    }

    @Override
    public CaptureAnswer capture(Charge charge) {
        return certain(
                () -> charge.reference() == null ? open(charge) : confirm(charge, read(charge, charge.reference())));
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
                // Adding a parameter would break the key for the instances of earlier releases.
                .putMetadata(StripeRecords.ORDER_ID, charge.orderId().toString())
                .build();
        try {
            // The key is not charge.key(), which Stripe may have stored with the parameters of an earlier release.
            return create("intent-" + charge.orderId(), intent, charge.orderId());
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, charge.key());
            return new Refused();
        }
    }

    private CaptureAnswer create(String key, PaymentIntentCreateParams intent, OrderId order) throws StripeException {
        StripeApi.Write<PaymentIntent> create = options -> intents.create(intent, options);
        try {
            PaymentIntent created = StripeApi.write(key, create);
            return new Opened(created.getId(), StripeApi.isReplayed(created.getLastResponse()));
        } catch (StripeException e) {
            if (!StripeApi.isStoredFailure(e)) {
                throw e;
            }
        }
        // A key that got a 500 leads to no intent. Before a restore, one may have been created with another key and
        // paid.
        Optional<List<String>> earlier = records.find(order);
        Optional<Recorded> used = earlier.orElse(List.of()).stream()
                .map(records::read)
                .filter(it -> it.progress() != Progress.UNUSED)
                .max(Comparator.comparing(Recorded::progress));
        if (used.isPresent()) {
            return new Opened(used.get().reference(), true);
        }
        if (earlier.isEmpty()) {
            return new CaptureAnswer.Held(Hold.CAPTURE_UNKNOWN);
        }
        // The request that got the 500 may still create an intent, so Stripe can show two for the order. An intent
        // whose id was lost is never confirmed, so it charges nothing.
        return new Opened(StripeApi.write(key + "-" + UUID.randomUUID(), create).getId());
    }

    /**
     * Before a confirmation, the request that reads the intent also stores the checkout's hash and the order's
     * reference. They cannot be part of the creation, whose key is also used without them: by earlier releases, and for
     * their payment requests.
     */
    private PaymentIntent read(Charge charge, String reference) throws StripeException {
        var metadata = new TreeMap<String, String>();
        if (charge.checkoutHash() != null) {
            metadata.put(StripeRecords.CHECKOUT_HASH, charge.checkoutHash());
        }
        if (charge.orderReference() != null) {
            metadata.put(ORDER_REFERENCE, charge.orderReference());
        }
        if (metadata.isEmpty() || charge.isSubmitted()) {
            return intents.retrieve(reference);
        }
        var update =
                PaymentIntentUpdateParams.builder().putAllMetadata(metadata).build();
        try {
            // A new key each time, because a replayed response would be outdated.
            return StripeApi.write("checkout-" + UUID.randomUUID(), key -> intents.update(reference, update, key));
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, reference);
            return intents.retrieve(reference);
        }
    }

    /**
     * A restore turns the count of attempts back, so a later attempt's number can recur with another method. The first
     * attempt always has the order's method.
     */
    private static String attemptKey(String step, Charge charge, int attempt, @Nullable String method) {
        return step + "-" + charge.orderId() + "-" + attempt + (attempt > 1 ? "-" + method : "");
    }

    /** Anyone who knows the id of a saved method can charge it repeatedly, so it must name its user. */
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
                attemptKey("confirm", charge, charge.attempt(), charge.method()),
                PaymentIntentConfirmParams.builder().setConfirmationToken(charge.method()));
    }

    private CaptureAnswer confirmMethod(Charge charge, PaymentIntent found) throws StripeException {
        PaymentIntent intent = found;
        if (isUntried(charge, found)) {
            PaymentMethod method = api.v1().paymentMethods().retrieve(charge.method());
            if (!mayPay(method, charge)) {
                return StripeIntents.afterUnusableMethod(found);
            }
            var next = PaymentIntentUpdateParams.builder()
                    .setPaymentMethod(charge.method())
                    .setCustomer(method.getCustomer())
                    .putMetadata(ATTEMPT, Integer.toString(charge.attempt()));
            // Earlier releases use the first attempt's key too, so its parameters must stay as they are.
            if (charge.attempt() > 1) {
                next.putMetadata(METHOD + charge.attempt(), charge.method());
            }
            intent = StripeApi.insist(
                    attemptKey("method", charge, charge.attempt(), charge.method()),
                    key -> intents.update(found.getId(), next.build(), key));
        }
        return intent.getStatus().equals("requires_confirmation")
                ? submit(
                        charge,
                        intent,
                        attemptKey("confirm", charge, attemptOf(intent), intent.getPaymentMethod()),
                        PaymentIntentConfirmParams.builder())
                : standing(intent);
    }

    private CaptureAnswer submit(
            Charge charge, PaymentIntent intent, String attemptKey, PaymentIntentConfirmParams.Builder method)
            throws StripeException {
        var confirmation = method.setReturnUrl(Objects.requireNonNullElse(charge.returnUrl(), returnUrl))
                .build();
        PaymentIntent confirmed =
                StripeApi.insist(attemptKey, key -> intents.confirm(intent.getId(), confirmation, key));
        // A replayed response shows the intent as it was at the first request.
        return standing(
                StripeApi.isReplayed(confirmed.getLastResponse()) ? intents.retrieve(intent.getId()) : confirmed);
    }

    /** An attempt that a restore lost may have had the same number and another method. */
    private static boolean isUntried(Charge charge, PaymentIntent intent) {
        String tried = StripeApi.metadata(intent.getMetadata(), METHOD + charge.attempt());
        return attemptOf(intent) < charge.attempt() || tried != null && !tried.equals(charge.method());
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
        return certain(() -> returns.refund(key, captureReference, amount, null));
    }

    @Override
    public Refund refund(String key, String captureReference, Money amount, RefundBasis basis) {
        return certain(() -> returns.refund(key, captureReference, amount, basis));
    }

    @Override
    public Mode mode() {
        return mode;
    }

    @Override
    public Returns look(String captureReference) {
        return certain(() -> returns.look(captureReference));
    }

    @Override
    public Optional<PaymentRecords> records() {
        return Optional.of(records);
    }
}
