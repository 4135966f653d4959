package dev.warren.payments.domain;

import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.ReturnedUnits;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** What the payment of an order has come to. */
public sealed interface Payment {

    OrderId orderId();

    /** When it last changed in a way that people see. */
    Instant since();

    /** When the provider is to be asked again; null if nothing is awaited of it. */
    default @Nullable Instant deadline() {
        return this instanceof Active it && it.asking() != null ? it.asking().deadline() : null;
    }

    /** Returns the capture and what has become of it, also while the payment is unresolved; null if there is none. */
    default @Nullable Captured captured() {
        return (this instanceof Unresolved held ? held.was() : this) instanceof Captured it ? it : null;
    }

    /** Cancelled before payment was requested: a later request is declined. Kept for good. */
    record Tombstone(OrderId orderId, Instant since) implements Payment {}

    /** There is something to pay. */
    sealed interface Billed extends Payment {
        Bill bill();

        Billed with(Bill next);

        default long version() {
            return bill().version();
        }

        @Override
        default OrderId orderId() {
            return bill().orderId();
        }
    }

    /** Money may still move. The state is the stored intent of each call, resumed at its deadline. */
    sealed interface Active extends Billed {
        @Nullable
        Asking asking();

        /** Whether the order was cancelled: what is captured goes straight back. */
        boolean isCancelled();

        /** Of the last event that it published; 0 before the first. */
        long sequence();

        Active cancelled();

        @Override
        Active with(Bill next);
    }

    /** @param reference what the provider has opened for it, if anything */
    record Capturing(
            Bill bill, @Nullable String reference, Attempt attempt, boolean isCancelled, long sequence, Asking asking)
            implements Active {

        public Capturing(Bill bill, boolean isCancelled, Asking asking) {
            this(bill, null, Attempt.first(bill), isCancelled, 0, asking);
        }

        @Override
        public Instant since() {
            return asking.since();
        }

        @Override
        public Capturing with(Bill next) {
            return new Capturing(next, reference, attempt, isCancelled, sequence, asking);
        }

        public Capturing asking(Asking next) {
            return new Capturing(bill, reference, attempt, isCancelled, sequence, next);
        }

        @Override
        public Capturing cancelled() {
            return new Capturing(bill, reference, attempt, true, sequence, asking);
        }
    }

    /**
     * @param reference what the provider had opened for it, if anything
     * @param isAbandoned whether the customer did not complete a step such as 3-D Secure in time
     */
    record Declined(Bill bill, @Nullable String reference, PaymentRefusal reason, Answer answer, boolean isAbandoned)
            implements Billed {
        public Declined(Bill bill, @Nullable String reference, PaymentRefusal reason, Answer answer) {
            this(bill, reference, reason, answer, false);
        }

        @Override
        public Declined with(Bill next) {
            return new Declined(next, reference, reason, answer, isAbandoned);
        }

        @Override
        public Instant since() {
            return answer.at();
        }

        public PaymentEvent event() {
            return new PaymentEvent.PaymentDeclined(
                    bill.paymentId(),
                    bill.orderId(),
                    bill.userId(),
                    bill.amount(),
                    reason,
                    isAbandoned ? Boolean.TRUE : null);
        }
    }

    /**
     * The money was taken; some or all of it may have gone back since.
     *
     * @param requests by the name that {@link Repeats} gives them. Early releases recorded none
     * @param authors the operators who requested refunds, by the key of the refund, and those who recorded repayments
     * @param paidWith the method that paid; null if it was the first attempt's
     */
    record Captured(
            Bill bill,
            Receipt receipt,
            Returns returns,
            boolean isCancelled,
            long sequence,
            @Nullable Asking asking,
            Instant since,
            Map<String, RefundRequest> requests,
            Map<String, String> authors,
            Claims claims,
            @Nullable String paidWith)
            implements Active {

        public Captured(Bill bill, String reference, Answer answer) {
            this(bill, reference, answer, null);
        }

        Captured(Bill bill, String reference, Answer answer, @Nullable String paidWith) {
            this(
                    bill,
                    new Receipt(reference, null, answer, null),
                    Returns.NONE,
                    false,
                    answer.sequence(),
                    null,
                    answer.at(),
                    Map.of(),
                    Map.of(),
                    Claims.NONE,
                    paidWith);
        }

        /** What can still be given back. */
        public Money left() {
            return returns.left(bill.amount());
        }

        /** Like {@link #left}, but never negative. */
        public Money remaining() {
            return MoneyUtils.max(left(), bill.zero());
        }

        /** Returns the money that has gone back, or was promised, without naming units. */
        public Money unassigned() {
            return UnassignedMoney.of(this);
        }

        /** Returns the key in {@link #authors} of the operator who recorded that a refund was paid another way. */
        public static String repaymentOf(String refundKey) {
            return "repaid:" + refundKey;
        }

        @Override
        public Captured with(Bill next) {
            return new Captured(
                    next, receipt, returns, isCancelled, sequence, asking, since, requests, authors, claims, paidWith);
        }

        /**
         * What the cancellation of the order does not refund: its own refund that the shop cancelled at the provider,
         * and what an operator had closed without paying. Only an operator refunds it. It can exceed what remains.
         */
        public Money withheld() {
            return isCancelled ? Withholding.of(bill, returns.refunds()).plus(closed()) : bill.zero();
        }

        Money closed() {
            return bill.zero()
                    .plus(claims.decisions().stream()
                            .map(Claims.OperatorDecision::closed)
                            .toList());
        }

        public Captured asking(@Nullable Asking next) {
            return new Captured(
                    bill, receipt, returns, isCancelled, sequence, next, since, requests, authors, claims, paidWith);
        }

        public Captured with(Returns news, Instant now) {
            var all = returns.with(news);
            Instant changed = all.readAt(null).equals(returns.readAt(null)) ? since : now;
            return new Captured(
                    bill, receipt, all, isCancelled, sequence, asking, changed, requests, authors, claims, paidWith);
        }

        Captured with(String refundKey, RefundRequest request) {
            var all = plus(requests, refundKey, request);
            return new Captured(
                    bill, receipt, returns, isCancelled, sequence, asking, since, all, authors, claims, paidWith);
        }

        Captured withAuthor(String refundKey, @Nullable String author) {
            if (author == null) {
                return this;
            }
            var all = plus(authors, refundKey, author);
            return new Captured(
                    bill, receipt, returns, isCancelled, sequence, asking, since, requests, all, claims, paidWith);
        }

        public Captured with(Claims next) {
            return new Captured(
                    bill, receipt, returns, isCancelled, sequence, asking, since, requests, authors, next, paidWith);
        }

        /**
         * Adds a return that an earlier release accepted. That release refunded it whatever had gone back before, so
         * only money that goes back from now on holds it.
         */
        public Captured withInheritedClaim(int number, Money refund, List<ReturnedUnits> items) {
            var claim = new Claim(refund, refund, bill.zero(), true, items);
            Money known = with(claims.with(number, claim)).unassigned();
            return with(claims.with(number, new Claim(refund, refund, known, true, items)));
        }

        private static <K, V> Map<K, V> plus(Map<K, V> entries, K key, V value) {
            var all = new HashMap<>(entries);
            all.put(key, value);
            return Map.copyOf(all);
        }

        @Override
        public Captured cancelled() {
            return new Captured(
                    bill, receipt, returns, true, sequence, asking, since, requests, authors, claims, paidWith);
        }

        Captured published(Receipt newest, long last) {
            return new Captured(
                    bill, newest, returns, isCancelled, last, asking, since, requests, authors, claims, paidWith);
        }

        /** Its last answer to the order. */
        public PaymentEvent event() {
            if (receipt.chargedBack() != null) {
                return new PaymentEvent.PaymentChargedBack(
                        bill.paymentId(),
                        bill.orderId(),
                        bill.userId(),
                        receipt.chargedBack(),
                        Objects.requireNonNull(receipt.refund()));
            }
            return receipt.refund() == null
                    ? new PaymentEvent.PaymentCaptured(
                            bill.paymentId(), bill.orderId(), bill.userId(), bill.amount(), receipt.capture(), paidWith)
                    : new PaymentEvent.PaymentRefunded(
                            bill.paymentId(), bill.orderId(), bill.userId(), bill.amount(), receipt.refund());
        }
    }

    /**
     * What the order was told, by the provider's references.
     *
     * @param refund the last refund or lost dispute; null until a cancellation is answered
     * @param chargedBack what lost disputes had taken when the cancellation was answered; null if nothing
     */
    record Receipt(
            String capture,
            @Nullable String refund,
            Answer answer,
            @Nullable Money chargedBack) {}

    /**
     * The provider gave no certain answer for as long as it knows our key: asking again might move the money twice. Somebody
     * has to look at the provider's books. The same applies if an earlier payment of the order cannot simply be adopted.
     *
     * @param hold why a charge is held; null for a refund
     */
    record Unresolved(Active was, Instant since, @Nullable Hold hold) implements Billed {
        public Unresolved(Active was, Instant since) {
            this(was, since, was instanceof Capturing ? Hold.CAPTURE_UNKNOWN : null);
        }

        @Override
        public Bill bill() {
            return was.bill();
        }

        @Override
        public Unresolved with(Bill next) {
            return new Unresolved(was.with(next), since, hold);
        }

        Unresolved cancelled() {
            return new Unresolved(was.cancelled(), since, hold);
        }
    }
}
