package dev.warren.system.people;

import dev.warren.events.PaymentStep.Outcome;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Stripe's books for one payment, behind the contract of {@link PaymentProvider}. */
final class Stripe implements PaymentProvider {

    /** Is told what happens at Stripe. */
    interface Listener {
        void refundedByWarren(int amount);

        void changed();
    }

    /** How each refund begins, which depends on the payment method and on the shop's balance. */
    enum NewRefunds {
        SUCCEED,
        ARE_PENDING,
        AWAIT_FUNDS
    }

    private final int total;
    private final NewRefunds newRefunds;
    private final Listener listener;
    private final Map<String, Refund> refunds = new LinkedHashMap<>();
    private @Nullable Dispute dispute;

    Stripe(int total, NewRefunds newRefunds, Listener listener) {
        this.total = total;
        this.newRefunds = newRefunds;
        this.listener = listener;
    }

    @Override
    public CaptureAnswer capture(Charge charge) {
        return new CaptureAnswer.Taken("pi_1");
    }

    @Override
    public CaptureAnswer cancel(String reference) {
        return new CaptureAnswer.Taken(reference);
    }

    @Override
    public Optional<NextAction> authentication(String reference) {
        return Optional.empty();
    }

    @Override
    public Refund refund(String key, String captureReference, Money amount) {
        if (refunds.containsKey(key)) {
            return refunds.get(key);
        }
        if (!canRefund(Euros.of(amount))) {
            return new Refund(key, amount, RefundStatus.WITHDRAWN, null);
        }
        Refund refund = create(key, amount);
        listener.refundedByWarren(Euros.of(amount));
        return refund;
    }

    @Override
    public Returns look(String captureReference) {
        return new Returns(List.copyOf(refunds.values()), dispute().stream().toList());
    }

    boolean canRefund(int amount) {
        return amount > 0 && (!isDisputed() || dispute.refundable()) && amount <= total - returned();
    }

    boolean isDisputed() {
        return dispute != null && dispute.outcome() == null;
    }

    /** Returns what the customer has got back, or is about to. */
    int returned() {
        int lost = dispute != null && dispute.outcome() == Outcome.LOST ? Euros.of(dispute.amount()) : 0;
        return lost
                + Euros.sum(refunds(RefundStatus.PENDING, RefundStatus.SUCCEEDED).stream()
                        .map(Refund::amount));
    }

    List<Refund> refunds(RefundStatus... statuses) {
        return refunds.values().stream()
                .filter(it -> Stream.of(statuses).anyMatch(it.status()::equals))
                .toList();
    }

    Optional<Dispute> dispute() {
        return Optional.ofNullable(dispute);
    }

    void refundInDashboard(int amount) {
        create(nextReference(), Euros.money(amount));
    }

    private Refund create(String key, Money amount) {
        RefundStatus status = newRefunds == NewRefunds.SUCCEED ? RefundStatus.SUCCEEDED : RefundStatus.PENDING;
        var refund = new Refund(key, amount, status, nextReference(), null, newRefunds == NewRefunds.AWAIT_FUNDS);
        put(refund);
        return refund;
    }

    void put(Refund refund) {
        refunds.put(refund.key(), refund);
        listener.changed();
    }

    /** @param outcome null while the dispute is open */
    void dispute(int amount, @Nullable Outcome outcome, boolean isInquiry) {
        dispute = new Dispute("dp_1", Euros.money(amount), Instant.EPOCH, outcome, null, null, isInquiry);
        listener.changed();
    }

    private String nextReference() {
        return "re_" + (refunds.size() + 1);
    }
}
