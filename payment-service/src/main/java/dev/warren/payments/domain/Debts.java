package dev.warren.payments.domain;

import dev.warren.payments.domain.Owed.OwedAction;
import dev.warren.payments.domain.Owed.OwedCause;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/**
 * Divides all that a captured payment has yet to pay into what is due, which is sent automatically, and what is
 * {@link Owed}. One calculation gives both, so no debt is on neither side. If too little remains of the payment, failed
 * refunds come first, then the returns by their number, and last what an operator must decide on.
 */
final class Debts {

    static final String CANCELLATION = "cancellation";
    static final String RETURN = "return-";

    private static final List<OwedAction> DECIDE = List.of(OwedAction.DECIDE);

    private final Captured payment;
    private final Returns returns;
    private final boolean isUnresolved;

    /** Why no new refund can be sent now; null if one can. */
    private final @Nullable OwedCause obstacle;

    private final List<Owed> owed = new ArrayList<>();
    private final List<Refund> due = new ArrayList<>();
    private Money left;

    Debts(Captured payment, boolean isUnresolved) {
        this.payment = payment;
        this.returns = payment.returns();
        this.isUnresolved = isUnresolved;
        this.obstacle = returns.blocksRefunds()
                ? OwedCause.DISPUTE
                : isUnresolved || returns.has(RefundStatus.FAILED) ? OwedCause.EARLIER_REFUND : null;
        this.left = payment.remaining();
        returns.refunds().forEach(this::addUnfinished);
        if (payment.isCancelled()) {
            addCancellation();
        } else {
            addReturns();
            returns.refunds().forEach(this::addDropped);
            addUnreplaced();
        }
    }

    List<Owed> owed() {
        return List.copyOf(owed);
    }

    /** Returns the refunds to ask for. */
    List<Refund> due() {
        return List.copyOf(due);
    }

    private void addUnfinished(Refund refund) {
        if (refund.status() == RefundStatus.FAILED) {
            add(refund.key(), refund.amount(), OwedCause.REFUND_FAILED, actionsForFailure());
        } else if (refund.status() == RefundStatus.ASKED && isUnresolved) {
            owed.add(new Owed(refund.key(), refund.amount(), OwedCause.REFUND_UNKNOWN, List.of(OwedAction.RETRY)));
        } else if (refund.awaitsFunds()) {
            owed.add(new Owed(refund.key(), refund.amount(), OwedCause.BALANCE_TOO_LOW, List.of()));
        }
    }

    private List<OwedAction> actionsForFailure() {
        if (isUnresolved) {
            return List.of();
        }
        if (returns.blocksRefunds()) {
            return List.of(OwedAction.REPAID);
        }
        return payment.isCancelled()
                ? List.of(OwedAction.RETRY, OwedAction.REPAID)
                : List.of(OwedAction.RETRY, OwedAction.REPAID, OwedAction.DECIDE);
    }

    /** A cancellation refunds all that remains, which includes whatever else was still owed. */
    private void addCancellation() {
        List<OwedAction> byHand = unlessWaiting(List.of(OwedAction.REFUND, OwedAction.REPAID));
        if (payment.claims().isCancellationInherited() && hasInquiry()) {
            add(CANCELLATION, left, OwedCause.EARLIER_RELEASE, byHand);
            return;
        }
        add(CANCELLATION, payment.withheld().minus(payment.closed()), OwedCause.REFUND_CANCELLED, byHand);
        add(CANCELLATION, payment.closed(), OwedCause.CLOSED_EARLIER, byHand);
        send(CANCELLATION, Refunds.cancellationKey(payment), left);
    }

    private void addReturns() {
        Money unassigned = payment.unassigned();
        Money chargedBack = returns.chargedBack(payment.bill().amount());
        var undecided = new ArrayList<Owed>();
        for (Map.Entry<Integer, Claim> entry : new TreeMap<>(payment.claims().returns()).entrySet()) {
            int number = entry.getKey();
            Claim claim = entry.getValue();
            Money unsent = claim.amount().minus(sent(payment, number));
            if (!unsent.isPositive()) {
                continue;
            }
            if (unassigned.isGreaterThan(claim.unassigned())) {
                undecided.add(new Owed(RETURN + number, unsent, OwedCause.UNASSIGNED_MONEY, DECIDE));
                continue;
            }
            // The earlier release held every refund during an inquiry, and counted a chargeback as paid for returns.
            Money held = payment.bill().zero();
            if (claim.isInherited()) {
                Money offset = MoneyUtils.min(unsent, chargedBack);
                chargedBack = chargedBack.minus(offset);
                held = hasInquiry() ? unsent : offset;
                undecided.add(new Owed(RETURN + number, held, OwedCause.EARLIER_RELEASE, DECIDE));
            }
            send(RETURN + number, ReturnKey.next(payment, number), unsent.minus(held));
        }
        undecided.forEach(it -> add(it.id(), it.amount(), it.cause(), unlessWaiting(it.actions())));
    }

    /** A refund by amount that the shop cancels at the provider is not owed. */
    private void addDropped(Refund refund) {
        Optional<Integer> number = payment.claims().returnOf(refund);
        if (isWithdrawn(payment, refund)) {
            add(refund.key(), refund.amount(), OwedCause.REFUND_WITHDRAWN, unlessWaiting(DECIDE));
        } else if (refund.status() == RefundStatus.CANCELLED
                && !payment.claims().isDecided(refund)
                && (number.isPresent() || payment.bill().isRetry(refund))) {
            // Paying it again would also release what else of its return is undecided.
            boolean comesSecond =
                    number.isPresent() && owed.stream().anyMatch(it -> it.id().equals(RETURN + number.get()));
            List<OwedAction> actions = comesSecond ? List.of() : unlessWaiting(DECIDE);
            add(refund.key(), refund.amount(), OwedCause.REFUND_CANCELLED, actions);
        }
    }

    /** A failed refund is owed again if the money that made up for it comes back to the shop. */
    private void addUnreplaced() {
        List<Refund> replaced = Replacements.undecided(payment, returns.refunds());
        if (!replaced.isEmpty()) {
            Refund last = replaced.getLast();
            Money missing = MoneyUtils.min(Replacements.of(payment).missing(), last.amount());
            add(last.key(), missing, OwedCause.REFUND_FAILED, unlessWaiting(DECIDE));
        }
    }

    /** Returns whether the refund was withdrawn, and neither a return nor a cancellation asks for it again. */
    static boolean isWithdrawn(Captured payment, Refund refund) {
        return refund.status() == RefundStatus.WITHDRAWN
                && ReturnKey.parse(refund.key()).isEmpty()
                && !payment.bill().isOfCancellation(refund)
                && !payment.claims().isDecided(refund);
    }

    /** A refund that failed or was cancelled at the provider counts, because it is owed under its own key. */
    static List<Money> sent(Captured payment, int number) {
        return payment.returns().refunds().stream()
                .filter(it -> it.status() != RefundStatus.WITHDRAWN)
                .filter(it -> payment.claims().returnOf(it).equals(Optional.of(number)))
                .map(Refund::amount)
                .toList();
    }

    private boolean hasInquiry() {
        return returns.hasOpenDispute() && !returns.blocksRefunds();
    }

    private List<OwedAction> unlessWaiting(List<OwedAction> actions) {
        return obstacle == null ? actions : List.of();
    }

    private void send(String id, String key, Money wanted) {
        if (obstacle != null) {
            add(id, wanted, obstacle, List.of());
        } else {
            take(wanted).ifPresent(amount -> due.add(new Refund(key, amount, RefundStatus.ASKED, null)));
        }
    }

    private void add(String id, Money wanted, OwedCause cause, List<OwedAction> actions) {
        take(wanted).ifPresent(amount -> owed.add(new Owed(id, amount, cause, actions)));
    }

    private Optional<Money> take(Money wanted) {
        Money amount = MoneyUtils.min(wanted, left);
        left = left.minus(amount);
        return Optional.of(amount).filter(Money::isPositive);
    }
}
