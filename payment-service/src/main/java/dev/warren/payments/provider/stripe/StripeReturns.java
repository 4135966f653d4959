package dev.warren.payments.provider.stripe;

import com.stripe.exception.StripeException;
import com.stripe.param.DisputeListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import dev.warren.events.PaymentStep;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refunds and disputes. A refund carries its key as metadata, by which it is found after Stripe has forgotten the key. */
record StripeReturns(StripeApi api) {
    private static final Logger log = LoggerFactory.getLogger(StripeReturns.class);
    static final String KEY = "warren_key";
    private static final String UNITS = "warren_units";

    Refund refund(String key, String intent, Money amount, @Nullable RefundBasis basis) throws StripeException {
        if (!intent.startsWith("pi_")) {
            log.error(
                    "{}: payment {} was captured by a different provider, so Stripe cannot refund it."
                            + " Refund it at that provider.",
                    key,
                    intent);
            return new Refund(key, amount, RefundStatus.FAILED, null);
        }
        try {
            var known = madeOrWithdrawn(key, intent, amount, basis);
            return known.isPresent() ? known.get() : create(key, intent, amount, basis == null ? null : basis.units());
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, key);
            var failed = new Refund(key, amount, RefundStatus.FAILED, null);
            // A refund in the Dashboard, or a dispute, may have come between the reading and the request.
            return "resource_missing".equals(e.getCode())
                    ? failed
                    : madeOrWithdrawn(key, intent, amount, basis).orElse(failed);
        }
    }

    /** Empty if Stripe's records show that the refund is still to be made. */
    private Optional<Refund> madeOrWithdrawn(String key, String intent, Money amount, @Nullable RefundBasis basis)
            throws StripeException {
        Returns known = look(intent);
        if (known.equals(Returns.NONE) || known.refund(key).isPresent()) {
            return known.refund(key);
        }
        var paid = api.v1().paymentIntents().retrieve(intent);
        Money left = known.left(StripeApi.money(paid.getAmount(), paid.getCurrency()));
        return known.blocksRefunds() || amount.isGreaterThan(left) || basis != null && basis.isOutdatedBy(known)
                ? Optional.of(new Refund(key, amount, RefundStatus.WITHDRAWN, null))
                : Optional.empty();
    }

    private Refund create(String key, String intent, Money amount, @Nullable String units) throws StripeException {
        var refund = RefundCreateParams.builder()
                .setPaymentIntent(intent)
                .setAmount(StripeApi.minor(amount))
                .putMetadata(KEY, key);
        if (units != null) {
            refund.putMetadata(UNITS, units);
        }
        StripeApi.Write<Refund> create = options -> read(api.v1().refunds().create(refund.build(), options));
        try {
            return StripeApi.write(key, create);
        } catch (StripeException e) {
            if (!StripeApi.isStoredFailure(e)) {
                throw e;
            }
        }
        // What was answered with a 500 may yet be carried out. Another key is safe only if too little was paid for
        // both.
        if (2 * StripeApi.minor(amount)
                > api.v1().paymentIntents().retrieve(intent).getAmount()) {
            try {
                return StripeApi.write(key + "-" + UUID.randomUUID(), create);
            } catch (StripeException e) {
                StripeApi.requireRefusal(e, key);
            }
        }
        return new Refund(key, amount, RefundStatus.ASKED, null);
    }

    Returns look(String intent) throws StripeException {
        var disputes = api.v1()
                .disputes()
                .list(DisputeListParams.builder()
                        .setPaymentIntent(intent)
                        .setLimit(StripePages.SIZE)
                        .build());
        return new Returns(
                refunds(intent).refunds(),
                disputes.getData().reversed().stream().map(StripeReturns::read).toList());
    }

    private Returns refunds(String intent) throws StripeException {
        var all = new ArrayList<Refund>();
        var which = RefundListParams.builder().setPaymentIntent(intent).setLimit(StripePages.SIZE);
        StripePages.read(
                null,
                after -> api.v1().refunds().list(which.setStartingAfter(after).build()),
                page -> all.addAll(page.stream().map(StripeReturns::read).toList()));
        return new Returns(all.reversed(), List.of());
    }

    static Refund read(com.stripe.model.Refund it) {
        var status = switch (Objects.toString(it.getStatus(), "pending")) {
            case "succeeded" -> RefundStatus.SUCCEEDED;
            case "canceled" -> RefundStatus.CANCELLED;
            case "failed" ->
                "merchant_request".equals(it.getFailureReason()) ? RefundStatus.CANCELLED : RefundStatus.FAILED;
            default -> RefundStatus.PENDING;
        };
        return new Refund(
                Objects.requireNonNullElse(StripeApi.metadata(it.getMetadata(), KEY), it.getId()),
                StripeApi.money(it.getAmount(), it.getCurrency()),
                status,
                it.getId(),
                StripeApi.metadata(it.getMetadata(), UNITS),
                status == RefundStatus.PENDING && "insufficient_funds".equals(it.getPendingReason()));
    }

    static Dispute read(com.stripe.model.Dispute it) {
        var outcome = switch (it.getStatus()) {
            case "lost" -> PaymentStep.Outcome.LOST;
            case "won", "warning_closed" -> PaymentStep.Outcome.WON;
            // Some are prevented by giving the money back.
            case "prevented" ->
                it.getBalanceTransactions() != null
                                && it.getBalanceTransactions().stream().anyMatch(moved -> moved.getAmount() < 0)
                        ? PaymentStep.Outcome.LOST
                        : PaymentStep.Outcome.WON;
            default -> null;
        };
        // Where the bank takes no answer, there is no last day.
        Long dueBy =
                it.getEvidenceDetails() == null ? null : it.getEvidenceDetails().getDueBy();
        long until = Math.max(Objects.requireNonNullElse(dueBy, 0L), it.getCreated());
        return new Dispute(
                it.getId(),
                StripeApi.money(it.getAmount(), it.getCurrency()),
                Instant.ofEpochSecond(until),
                outcome,
                it.getStatus(),
                null,
                Boolean.TRUE.equals(it.getIsChargeRefundable()));
    }
}
