package dev.warren.payments.domain;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.warren.events.PaymentStep;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.PublishedEvent;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Receipt;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.provider.CaptureAnswer.Adopted;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** The steps of the payment table once the money is taken. Each changes what is wanted or known; {@link #follow} draws the consequences. */
record Refunds(ProviderTerms terms) {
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

    Decision<Payment, ProviderCall> learn(Captured it, Returns news, Instant now) {
        Captured known = it.with(keepingRetriesOwed(it, news), now);
        // A failed refund that is made again at the provider is paid. If one reading shows both for the first time, the
        // other refund may be older than the failure, so an operator decides.
        for (Refund made : news.refunds()) {
            if (made.counts() && it.returns().refund(made.key()).isEmpty()) {
                var failed = known.returns().refunds(RefundStatus.FAILED).stream()
                        .filter(it.returns().refunds(RefundStatus.FAILED)::contains)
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

    Decided<Payment, ProviderCall> follow(Captured before, Captured known, Instant now) {
        Captured it = known.left().isPositive() ? known : withoutFailures(known, now);
        it = withoutLapsedMoney(before, it);
        it = it.with(new Returns(new Debts(it, false).due(), List.of()), now);
        var said = new ArrayList<PublishedEvent>();
        for (PaymentStep step : RefundEvents.between(before, known)) {
            it = it.published(it.receipt(), it.sequence() + 1);
            said.add(new PublishedEvent(step, it.sequence(), now));
        }
        if (it.isCancelled() && it.receipt().refund() == null && isAllReturned(it)) {
            var answer = new Answer(it.sequence() + 1, now);
            it = it.published(finalReceipt(it, answer), answer.sequence());
            said.add(new PublishedEvent(it.event(), it.sequence(), now));
        }
        var next = carryOn(before, it, now);
        return Decided.of(next.state(), said, next.effects());
    }

    /** Unassigned money that a return knew of can lapse. That must not hide other money that goes back for the return. */
    private static Captured withoutLapsedMoney(Captured before, Captured it) {
        if (it.claims().returns().isEmpty()) {
            return it;
        }
        Money lapsed = before.unassigned().minus(it.unassigned());
        Claims claims = it.claims();
        for (Map.Entry<Integer, Claim> entry : it.claims().returns().entrySet()) {
            Claim claim = entry.getValue();
            boolean isUnchanged = claim.equals(before.claims().returns().get(entry.getKey()));
            if (lapsed.isPositive() && isUnchanged && !claim.isInherited()) {
                Money known = MoneyUtils.max(
                        claim.unassigned().minus(lapsed), it.bill().zero());
                claims = claims.with(entry.getKey(), claim.decided(claim.amount(), known));
            }
        }
        return it.with(claims);
    }

    /** An inquiry can stay open for months after the refund, and the order does not wait for it. */
    private static boolean isAllReturned(Captured it) {
        return !it.left().isPositive()
                && !it.returns().blocksRefunds()
                && Stream.of(RefundStatus.ASKED, RefundStatus.PENDING).noneMatch(it.returns()::has);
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
            return new Receipt(capture, it.returns().lostDisputes().getLast().reference(), answer, chargedBack);
        }
        var refunds = it.returns().refunds(RefundStatus.SUCCEEDED);
        String reference = refunds.isEmpty()
                ? capture
                : Objects.requireNonNull(refunds.getLast().reference());
        return new Receipt(capture, reference, answer, null);
    }

    static Captured asked(Captured it, String key, Money amount, Instant now) {
        return it.with(Returns.of(new Refund(key, amount, RefundStatus.ASKED, null)), now);
    }

    static String cancellationKey(Captured it) {
        String first = it.bill().refundKey();
        return it.returns().refund(first).isEmpty() ? first : nextKey(it, "");
    }

    static String nextKey(Captured it, String kind) {
        return it.bill().refundKey() + "-" + kind + (it.returns().refunds().size() + 1);
    }

    static Captured withoutFailures(Captured it, Instant now) {
        return marking(it, it.returns().refunds(RefundStatus.FAILED).stream(), RefundStatus.REPLACED, now);
    }

    static Captured marking(Captured it, Stream<Refund> refunds, RefundStatus status, Instant now) {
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
                        it.orderId(),
                        refund.key(),
                        capture,
                        refund.amount(),
                        asking.validUntil(terms),
                        basis(it, refund)))
                .toList();
        return Decided.of(
                it.asking(asking),
                List.of(),
                calls.isEmpty() ? List.of(new ProviderCall.Look(it.orderId(), capture, asking.since())) : calls);
    }

    /** Refunds are listed in the order in which the payment learned of them, so a repeated call has the same basis. */
    private static @Nullable RefundBasis basis(Captured it, Refund refund) {
        // The provider refuses a refund above its own remainder, but that includes what was repaid by hand or withheld.
        boolean takesAll =
                !it.returns().has(RefundStatus.REPAID) && it.withheld().isZero();
        if (it.bill().isOfCancellation(refund) && takesAll) {
            return null;
        }
        Optional<Integer> number = it.claims().returnOf(refund);
        Claim claim = number.map(it.claims().returns()::get).orElse(null);
        boolean isOvertaken = claim != null && it.unassigned().isGreaterThan(claim.unassigned());
        Stream<String> refunds =
                it.returns().refunds().stream().map(Refund::key).takeWhile(key -> !key.equals(refund.key()));
        Stream<String> chargebacks = isOvertaken
                ? Stream.empty()
                : it.returns().lostDisputes().stream().map(Dispute::reference);
        Set<String> known = Stream.concat(refunds, chargebacks).collect(toUnmodifiableSet());
        if (claim == null) {
            return new RefundBasis(known, null, null);
        }
        var others = new RefundBasis.OtherAttempts(
                ReturnKey.prefix(it.bill(), number.orElseThrow()),
                claim.amount().minus(refund.amount()));
        return new RefundBasis(known, claim.units(), others);
    }
}
