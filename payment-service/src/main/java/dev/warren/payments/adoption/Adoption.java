package dev.warren.payments.adoption;

import dev.warren.events.OrderId;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.ProviderCall.Cancel;
import dev.warren.payments.domain.ProviderCall.Capture;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.domain.ReturnKey;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.CaptureAnswer.Adopted;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.OrderTimes;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.PaymentRecords;
import dev.warren.payments.provider.PaymentRecords.Progress;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.storage.LostPayments.Claim;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Charges and refunds through the provider, unless it has done so already and a restore has lost the record. An
 * ordinary charge makes no additional call. Blocks and fails as {@link PaymentProvider} does. Thread-safe.
 */
@Singleton
public final class Adoption {
    private static final Logger log = LoggerFactory.getLogger(Adoption.class);

    private final PaymentProvider provider;
    private final LostPeriods lost;
    private final ProviderTerms terms;
    private final Clock clock;

    Adoption(PaymentProvider provider, LostPeriods lost, ProviderTerms terms, Clock clock) {
        this.provider = provider;
        this.lost = lost;
        this.terms = terms;
        this.clock = clock;
    }

    public CaptureAnswer capture(Capture call) {
        return call.charge().reference() == null
                ? open(call)
                : withLostReturns(call.orderId(), call.reviewed(), provider.capture(call.charge()));
    }

    public CaptureAnswer cancel(Cancel call) {
        return withLostReturns(call.orderId(), call.reviewed(), provider.cancel(call.reference()));
    }

    /** The provider's records have the refund's key for longer than it honors the key. */
    public Refund refund(GiveBack call) {
        Returns made = lost.mayAffect(call.orderId()) ? provider.look(call.captureReference()) : Returns.NONE;
        return made.refund(call.key()).or(() -> withdrawnEarlier(call, made)).orElseGet(() -> call.sendTo(provider));
    }

    /** A withdrawn refund leaves no record at the provider. Only the next refund of the same return reveals it. */
    private static Optional<Refund> withdrawnEarlier(GiveBack call, Returns made) {
        return ReturnKey.parse(call.key())
                .filter(key -> key.isSupersededIn(made))
                .map(key -> new Refund(call.key(), call.amount(), Refund.RefundStatus.WITHDRAWN, null));
    }

    private CaptureAnswer open(Capture call) {
        Charge charge = call.charge();
        var references = new LinkedHashSet<>(lost.paymentsOf(charge));
        Optional<List<String>> found =
                mayBeForgotten(charge) ? provider.records().flatMap(it -> find(call, it)) : Optional.of(List.of());
        found.ifPresent(references::addAll);
        Optional<CaptureAnswer> adopted = adopt(call, references);
        if (adopted.isPresent()) {
            return adopted.get();
        }
        if (found.isEmpty() && call.reviewed() == null) {
            return new Held(Hold.CAPTURE_UNKNOWN);
        }
        CaptureAnswer answer = provider.capture(charge);
        return answer instanceof Opened it && it.isReplayed()
                ? adopt(call, List.of(it.reference())).orElse(answer)
                : withLostReturns(charge.orderId(), call.reviewed(), answer);
    }

    /**
     * A review does not make up for an incomplete lookup, so an operator's retry reads the whole list. That is too slow
     * for automatic calls, which are repeated at their deadline.
     */
    private Optional<List<String>> find(Capture call, PaymentRecords records) {
        OrderId order = call.orderId();
        Optional<List<String>> found = records.find(order);
        if (found.isPresent() || call.reviewed() == null) {
            return found;
        }
        var references = new ArrayList<String>();
        records.list(
                OrderTimes.placedAt(order).orElseThrow().minus(OrderTimes.CLOCK_SKEW),
                clock.instant().plus(OrderTimes.CLOCK_SKEW),
                null,
                page -> page.payments().stream()
                        .filter(it -> it.orderId().equals(order))
                        .forEach(it -> references.add(it.reference())));
        return Optional.of(references);
    }

    /** The time of the payment request is no guide, because a restore may have lost an earlier one. */
    private boolean mayBeForgotten(Charge charge) {
        return OrderTimes.placedAt(charge.orderId())
                .filter(placed -> !clock.instant().isBefore(placed.plus(terms.keysValidFor())))
                .isPresent();
    }

    /** A payment that was unfinished in the backup may have been completed and refunded in the lost period. */
    private CaptureAnswer withLostReturns(OrderId order, @Nullable Hold reviewed, CaptureAnswer answer) {
        if (!(answer instanceof Taken it) || !lost.mayAffect(order)) {
            return answer;
        }
        Returns returns = look(it.reference());
        boolean needsReview = EarlierPayment.isReturned(returns) && !isReviewed(reviewed);
        return needsReview && !wasCancelled(order, returns)
                ? new Held(Hold.EARLIER_PAYMENT_RETURNED, it.reference())
                : new Adopted(it.reference(), returns, needsReview);
    }

    /** The review of an unknown outcome does not cover a payment that is found afterwards. */
    private static boolean isReviewed(@Nullable Hold reviewed) {
        return reviewed != null && reviewed != Hold.CAPTURE_UNKNOWN;
    }

    private static boolean wasCancelled(OrderId order, Returns returns) {
        return returns.refund(Bill.refundKey(order)).isPresent();
    }

    /** Empty if none of the payments stands in the way of a new one. */
    private Optional<CaptureAnswer> adopt(Capture call, Collection<String> references) {
        boolean isReviewed = isReviewed(call.reviewed());
        List<EarlierPayment> earlier =
                relevant(references.stream().map(it -> read(it, call.charge())).toList(), isReviewed);
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        CaptureAnswer answer = earlier.size() > 1
                ? new Held(Hold.EARLIER_PAYMENT_MISMATCH)
                : adopt(call.charge(), earlier.getFirst(), isReviewed);
        log.info(
                "Order {} is not charged again, because the provider already has the payment {}",
                call.orderId(),
                String.join(
                        " and ", earlier.stream().map(EarlierPayment::reference).toList()));
        return Optional.of(answer);
    }

    /**
     * After a review, a payment of which nothing remains gives way to one that keeps money, and that of a lost order
     * also to a new charge. An order keeps its own unpaid payment, with which its idempotency keys were used.
     */
    private static List<EarlierPayment> relevant(List<EarlierPayment> all, boolean isReviewed) {
        var charged = all.stream()
                .filter(isReviewed ? EarlierPayment::keepsMoney : EarlierPayment::isCharged)
                .toList();
        return charged.isEmpty()
                ? all.stream()
                        .filter(it -> it.isOwn() && it.payment().progress() != Progress.UNUSED)
                        .max(Comparator.comparing(it -> it.payment().progress()))
                        .stream()
                        .toList()
                : charged;
    }

    private CaptureAnswer adopt(Charge charge, EarlierPayment it, boolean isReviewed) {
        boolean isSettled = isReviewed && !it.keepsMoney();
        if (!it.payment().amount().equals(charge.amount())) {
            return isSettled ? new Refused() : new Held(Hold.EARLIER_PAYMENT_MISMATCH);
        }
        boolean needsReview = EarlierPayment.isReturned(it.returns()) && !isReviewed;
        if (needsReview && !wasCancelled(charge.orderId(), it.returns())) {
            return new Held(Hold.EARLIER_PAYMENT_RETURNED);
        }
        Claim claim = lost.claim(it.reference(), charge.orderId());
        if (claim != Claim.GRANTED) {
            return isSettled
                    ? new Refused()
                    : new Held(
                            claim == Claim.REFUNDING ? Hold.EARLIER_PAYMENT_RETURNED : Hold.EARLIER_PAYMENT_MISMATCH);
        }
        return it.payment().progress() == Progress.PAID
                ? new Adopted(it.reference(), it.returns(), needsReview)
                : new Opened(it.reference());
    }

    private EarlierPayment read(String reference, Charge charge) {
        PaymentRecords.Recorded payment = provider.records().orElseThrow().read(reference);
        return new EarlierPayment(
                payment,
                payment.progress() == Progress.PAID ? look(reference) : Returns.NONE,
                charge.orderId().equals(payment.orderId()));
    }

    private Returns look(String reference) {
        Instant begun = clock.instant();
        return provider.look(reference).readAt(begun);
    }
}
