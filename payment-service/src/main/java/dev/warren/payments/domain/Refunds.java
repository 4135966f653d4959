package dev.warren.payments.domain;

import dev.warren.events.PaymentStep;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.PublishedEvent;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Receipt;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.ItemsReturned;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.provider.CaptureAnswer.Adopted;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** The steps of the payment table once the money is taken. Each changes what is wanted or known; {@link #follow} draws the consequences. */
record Refunds(ProviderTerms terms) {
    /** They are stored, and shown, with their payment. */
    private static final int MOST = 50;

    /** Marks the key of a refund that replaces failed ones. */
    static final String RETRY = "retry-";

    Decision<Payment, ProviderCall> captured(Capturing was, Taken payment, Instant now) {
        Captured it = paid(was, payment.reference(), payment.method(), now);
        if (!was.isCancelled()) {
            return answerAgain(it);
        }
        return cancel(it, now).publish(it.event(), it.sequence(), now);
    }

    /** Records the capture and what has gone back in one step, so that the order is never shipped in between. */
    Decision<Payment, ProviderCall> adopted(Capturing was, Adopted payment, Instant now) {
        if (was.reference() != null && !was.reference().equals(payment.reference())) {
            return Decision.ignore();
        }
        if (payment.onlyIfCancelled() && !was.isCancelled()) {
            return Captures.hold(was, new Held(Hold.EARLIER_PAYMENT_RETURNED, payment.reference()), now);
        }
        Captured it = paid(was, payment.reference(), null, now);
        Captured known = it.with(payment.returns(), now);
        var next = follow(it, was.isCancelled() ? known.cancelled() : known, now);
        var events = new ArrayList<>(next.published());
        events.addFirst(new PublishedEvent(it.event(), it.sequence(), now));
        return Decided.of(next.state(), events, next.effects());
    }

    private static Captured paid(Capturing was, String reference, @Nullable String method, Instant now) {
        var answer = new Answer(was.sequence() + 1, now);
        return new Captured(was.bill(), reference, answer, was.attempt().paidWith(method));
    }

    /** A cancelled order has no use for the news of its capture. */
    static Decision<Payment, ProviderCall> answerAgain(Captured it) {
        Answer answer = it.receipt().answer();
        return it.isCancelled() && it.receipt().refund() == null
                ? Decision.ignore()
                : Decision.<Payment, ProviderCall>become(it).publish(it.event(), answer.sequence(), answer.at());
    }

    Decided<Payment, ProviderCall> cancel(Captured it, Instant now) {
        return follow(it, withoutFailures(it, now).cancelled(), now);
    }

    /** Unlike an operator's refund, a return is never rejected for an obstacle, because no caller would try again. */
    Decision<Payment, ProviderCall> claim(Captured it, ItemsReturned items, Instant now) {
        return follow(it, it.withClaim(items.number(), items.refund()), now);
    }

    Decision<Payment, ProviderCall> giveBack(Captured it, RefundAsked wish, Instant now) {
        String key = wish.refundKey(it.bill());
        var earlier = it.returns().refund(key).map(Refund::amount);
        if (earlier.isPresent()) {
            boolean wasPartial = it.requests().get(key) instanceof RefundRequest first && first.partial();
            return (wish.amount() == null ? !wasPartial : wish.amount().equals(earlier.get()))
                    ? Decision.ignore()
                    : Decision.reject(
                            "the idempotency key was already used for a refund of %s; use a new key for a new refund"
                                    .formatted(earlier.get()));
        }
        Money remaining = MoneyUtils.max(it.left(), Money.zero(it.left().getCurrencyUnit()));
        if (wish.expectedRemaining() != null && !wish.expectedRemaining().equals(remaining)) {
            return Decision.reject("%s: %s remains, not %s. Read it again before you refund"
                    .formatted(RefundAsked.CHANGED, remaining, wish.expectedRemaining()));
        }
        Money amount = Objects.requireNonNullElse(wish.amount(), it.left());
        String obstacle = obstacle(it, amount);
        if (obstacle != null) {
            return Decision.reject("%s of order %s cannot be refunded: %s".formatted(amount, it.orderId(), obstacle));
        }
        Captured next = asked(it, key, amount, now).withAuthor(key, wish.author());
        if (wish.idempotencyKey() != null) {
            next = next.with(
                    key, new RefundRequest(wish.requestId(), wish.idempotencyKey(), amount.isLessThan(it.left())));
        }
        return follow(it, next, now);
    }

    private static @Nullable String obstacle(Captured it, Money amount) {
        if (it.returns().hasOpenDispute()) {
            return "the payment is disputed, so the customer could be repaid twice; respond to the dispute"
                    + " at the payment provider";
        }
        if (it.returns().has(RefundStatus.FAILED)) {
            return "an earlier refund has failed; retry the payment first, or mark it as repaid";
        }
        if (!it.left().isPositive()) {
            return "nothing remains of the payment, because all of it has gone back or is being refunded";
        }
        if (!amount.isSameCurrency(it.left()) || !amount.isPositive() || amount.isGreaterThan(it.left())) {
            return "the refund must be positive, in the payment's currency, and at most the %s not yet refunded"
                    .formatted(it.left());
        }
        return it.returns().refunds().size() >= MOST
                ? "the payment already has %s refunds, which is the limit; cancel the order to refund the rest"
                        .formatted(MOST)
                : null;
    }

    /** A new refund: the key of one that has failed stays failed. */
    Decision<Payment, ProviderCall> retry(Captured it, @Nullable String author, Instant now) {
        Money failed = Money.total(it.returns().refunds(RefundStatus.FAILED).stream()
                .map(Refund::amount)
                .toList());
        Captured next = withoutFailures(it, now);
        if (it.isCancelled() && it.withheld().isZero()) {
            return follow(it, next.withAuthor(cancellationKey(it), author), now);
        }
        String key = nextKey(it, RETRY);
        return follow(
                it,
                asked(next, key, Collections.min(List.of(failed, it.left())), now)
                        .withAuthor(key, author),
                now);
    }

    static boolean canBeRepaid(Captured it) {
        return it.returns().has(RefundStatus.FAILED)
                || it.withheld().isPositive() && PaymentStatus.of(it) == PaymentStatus.CAPTURED;
    }

    Decision<Payment, ProviderCall> repaid(Captured it, @Nullable String author, Instant now) {
        if (it.returns().has(RefundStatus.FAILED)) {
            return follow(
                    it, marking(it, it.returns().refunds(RefundStatus.FAILED).stream(), RefundStatus.REPAID, now), now);
        }
        var refund = new Refund(nextKey(it, "repaid-"), it.left(), RefundStatus.REPAID, null);
        return follow(it, it.with(Returns.of(refund), now).withAuthor(refund.key(), author), now);
    }

    Decision<Payment, ProviderCall> learn(Captured it, Returns news, Instant now) {
        Captured known = it.with(keepingRetriesOwed(it, news), now);
        // Whoever makes a failed refund again at the provider has made up for it.
        for (Refund made : news.refunds()) {
            if (made.counts() && it.returns().refund(made.key()).isEmpty()) {
                var failed = known.returns().refunds(RefundStatus.FAILED).stream()
                        .filter(earlier -> earlier.amount().equals(made.amount()))
                        .limit(1);
                known = marking(known, failed, RefundStatus.REPLACED, now);
            }
        }
        return follow(it, known, now);
    }

    /**
     * A withdrawn retry counts as failed, because the refunds that it replaced are still owed. That is unnecessary if
     * nothing remains, or if a cancellation refunds whatever does.
     */
    private static Returns keepingRetriesOwed(Captured it, Returns news) {
        if (it.isCancelled()
                || !it.returns().with(news).left(it.bill().amount()).isPositive()) {
            return news;
        }
        List<Refund> refunds = news.refunds().stream()
                .map(refund ->
                        refund.status() == RefundStatus.WITHDRAWN && it.bill().isRetry(refund)
                                ? refund.with(RefundStatus.FAILED)
                                : refund)
                .toList();
        return new Returns(refunds, news.disputes());
    }

    private Decided<Payment, ProviderCall> follow(Captured before, Captured known, Instant now) {
        Captured it = known.left().isPositive() ? known : withoutFailures(known, now);
        if (!it.returns().has(RefundStatus.FAILED) && !it.returns().hasOpenDispute()) {
            it = withOwedRefunds(it, now);
        }
        var said = new ArrayList<PublishedEvent>();
        for (PaymentStep step : RefundEvents.between(before, known)) {
            it = it.published(it.receipt(), it.sequence() + 1);
            said.add(new PublishedEvent(step, it.sequence(), now));
        }
        if (it.isCancelled() && it.receipt().refund() == null && PaymentStatus.of(it) == PaymentStatus.REFUNDED) {
            var answer = new Answer(it.sequence() + 1, now);
            it = it.published(finalReceipt(it, answer), answer.sequence());
            said.add(new PublishedEvent(it.event(), it.sequence(), now));
        }
        var next = carryOn(before, it, now);
        return Decided.of(next.state(), said, next.effects());
    }

    /** A cancellation refunds all that remains, which includes what the returns are still owed. */
    private static Captured withOwedRefunds(Captured it, Instant now) {
        if (!it.isCancelled()) {
            return it.with(new Returns(Claims.due(it), List.of()), now);
        }
        Money owed = it.left().minus(it.withheld());
        return owed.isPositive() ? asked(it, cancellationKey(it), owed, now) : it;
    }

    private Decided<Payment, ProviderCall> carryOn(Captured before, Captured it, Instant now) {
        var wereAsked = before.returns().refunds(RefundStatus.ASKED);
        Asking asking = Objects.requireNonNullElse(it.asking(), Asking.first(now, terms));
        if (!wereAsked.containsAll(it.returns().refunds(RefundStatus.ASKED))) {
            // Keys are good from the first call of the oldest.
            return wereAsked.isEmpty() ? askAnew(it, now) : call(it, asking.again(now, terms));
        }
        boolean waits = it.returns().has(RefundStatus.ASKED)
                || it.returns().has(RefundStatus.PENDING)
                || it.returns().hasOpenDispute();
        return Decision.become(it.asking(waits ? asking.polling(now, terms) : null));
    }

    /** A payment that was repaid outside the provider has only the reference of its capture. */
    private static Receipt finalReceipt(Captured it, Answer answer) {
        String capture = it.receipt().capture();
        Money chargedBack = it.returns().chargedBack(it.bill().amount());
        if (chargedBack.isPositive()) {
            var lost = it.returns().disputes().stream()
                    .filter(dispute -> dispute.outcome() == PaymentStep.Outcome.LOST)
                    .toList();
            return new Receipt(capture, lost.getLast().reference(), answer, chargedBack);
        }
        var refunds = it.returns().refunds(RefundStatus.SUCCEEDED);
        String reference = refunds.isEmpty()
                ? capture
                : Objects.requireNonNull(refunds.getLast().reference());
        return new Receipt(capture, reference, answer, null);
    }

    private static Captured asked(Captured it, String key, Money amount, Instant now) {
        return it.with(Returns.of(new Refund(key, amount, RefundStatus.ASKED, null)), now);
    }

    private static String cancellationKey(Captured it) {
        String first = it.bill().refundKey();
        return it.returns().refund(first).isEmpty() ? first : nextKey(it, "");
    }

    private static String nextKey(Captured it, String kind) {
        return it.bill().refundKey() + "-" + kind + (it.returns().refunds().size() + 1);
    }

    private static Captured withoutFailures(Captured it, Instant now) {
        return marking(it, it.returns().refunds(RefundStatus.FAILED).stream(), RefundStatus.REPLACED, now);
    }

    private static Captured marking(Captured it, Stream<Refund> refunds, RefundStatus status, Instant now) {
        return it.with(new Returns(refunds.map(refund -> refund.with(status)).toList(), List.of()), now);
    }

    Decision<Payment, ProviderCall> backOff(Captured it, Instant now) {
        return it.asking() == null
                ? Decision.ignore()
                : Decision.become(it.asking(it.asking().afterUnknown(now, terms)));
    }

    Decision<Payment, ProviderCall> look(Captured it, Instant now) {
        Asking asking =
                it.asking() == null ? Asking.first(now, terms) : it.asking().by(now.plus(terms.callWindow()));
        return Decision.<Payment, ProviderCall>become(it.asking(asking))
                .perform(new ProviderCall.Look(it.orderId(), it.receipt().capture(), now));
    }

    Decision<Payment, ProviderCall> askAgain(Captured it, Instant now) {
        Asking asking = it.asking();
        if (asking == null || now.isBefore(asking.deadline())) {
            return Decision.ignore();
        }
        return it.returns().has(RefundStatus.ASKED) && !now.isBefore(asking.validUntil(terms))
                ? Decision.become(new Unresolved(it, now))
                : call(it, asking.again(now, terms));
    }

    Decided<Payment, ProviderCall> askAnew(Captured it, Instant now) {
        return call(it, Asking.first(now, terms));
    }

    private Decided<Payment, ProviderCall> call(Captured it, Asking asking) {
        String capture = it.receipt().capture();
        var calls = it.returns().refunds(RefundStatus.ASKED).stream()
                .<ProviderCall>map(refund -> new ProviderCall.GiveBack(
                        it.orderId(), refund.key(), capture, refund.amount(), asking.validUntil(terms)))
                .toList();
        return Decided.of(
                it.asking(asking),
                List.of(),
                calls.isEmpty() ? List.of(new ProviderCall.Look(it.orderId(), capture, asking.since())) : calls);
    }
}
