package dev.warren.payments.domain;

import static dev.warren.payments.domain.Refunds.asked;
import static dev.warren.payments.domain.Refunds.marking;
import static dev.warren.payments.domain.Refunds.nextKey;

import dev.warren.messaging.Decision;
import dev.warren.payments.domain.Claims.OperatorDecision;
import dev.warren.payments.domain.Owed.OwedAction;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** Decides on an operator's commands about a captured payment, once they are known to be new and not stale. */
record StaffRefunds(Refunds refunds) {

    /** Refunds are stored, and shown, with their payment. Those of returns have the order's limit instead. */
    private static final int MOST = 50;

    Decision<Payment, ProviderCall> giveBack(Captured it, RefundAsked wish, Instant now) {
        if (wish.expectedRemaining() != null && !wish.expectedRemaining().equals(it.remaining())) {
            return Decision.reject("%s: the payment has changed: %s remains, not %s. Read it again before you refund"
                    .formatted(StaffCommand.CHANGED, it.remaining(), wish.expectedRemaining()));
        }
        Money amount = Objects.requireNonNullElse(wish.amount(), it.left());
        String obstacle = obstacle(it, amount);
        if (obstacle != null) {
            return Decision.reject("%s of order %s cannot be refunded: %s".formatted(amount, it.orderId(), obstacle));
        }
        String key = wish.refundKey(it.bill());
        return refunds.follow(
                it, asked(it, key, amount, now).withAuthor(key, wish.sender().author()), now);
    }

    private static @Nullable String obstacle(Captured it, Money amount) {
        if (it.returns().blocksRefunds()) {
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
        long byAmount = it.returns().refunds().stream()
                .filter(refund -> ReturnKey.parse(refund.key()).isEmpty())
                .count();
        return byAmount >= MOST && amount.isLessThan(it.left())
                ? ("the payment has reached the limit of %s refunds by amount. Enter a return, refund all that remains,"
                                + " or refund this amount at the payment provider")
                        .formatted(MOST)
                : null;
    }

    /** A new refund: the key of one that has failed stays failed. */
    Decision<Payment, ProviderCall> retry(Captured it, Sender sender, Instant now) {
        List<Refund> failed = it.returns().refunds(RefundStatus.FAILED);
        Captured next = Refunds.withoutFailures(it, now);
        if (it.isCancelled() && it.withheld().isZero()) {
            next = next.with(it.claims().withCancellationInherited(false));
            return refunds.follow(it, next.withAuthor(Refunds.cancellationKey(it), sender.author()), now);
        }
        if (!sender.version().isStated() && !it.isCancelled() && mayBePaidSince(it, failed)) {
            return Decision.reject(("%s: other money of the payment of order %s has gone back, and may have paid for"
                            + " the failed refund. Check that, and send the retry with expectedVersion, or a decision")
                    .formatted(StaffCommand.VERSION_REQUIRED, it.orderId()));
        }
        Money amount = Money.total(amounts(failed));
        String key = nextKey(it, Refunds.RETRY);
        return refunds.follow(
                it, asked(next, key, MoneyUtils.min(amount, it.left()), now).withAuthor(key, sender.author()), now);
    }

    /** Returns whether a refund at the provider repeats a failed one, or more has gone back since its return. */
    private static boolean mayBePaidSince(Captured it, List<Refund> failed) {
        List<Refund> all = it.returns().refunds();
        if (failed.stream()
                .anyMatch(refund -> all.stream()
                        .skip(all.indexOf(refund))
                        .anyMatch(later -> later.counts()
                                && !later.key().startsWith(RefundBasis.OWN_KEYS)
                                && later.amount().equals(refund.amount())))) {
            return true;
        }
        Money unassigned = it.unassigned();
        // A failed retry does not name its returns, but the refunds that it replaced do.
        Stream<Refund> replaced = failed.stream().anyMatch(it.bill()::isRetry)
                ? it.returns().refunds(RefundStatus.REPLACED).stream()
                : Stream.empty();
        return Stream.concat(failed.stream(), replaced)
                .flatMap(refund -> it.claims().returnOf(refund).stream())
                .anyMatch(number -> unassigned.isGreaterThan(claim(it, number).unassigned()));
    }

    /** Returns the amounts that an operator can record as paid another way. */
    static List<Money> repayable(Captured it) {
        return Owed.of(it).stream()
                .filter(owed -> owed.actions().contains(OwedAction.REPAID))
                .map(Owed::amount)
                .toList();
    }

    Decision<Payment, ProviderCall> repaid(Captured it, Sender sender, Instant now) {
        List<Money> owed = repayable(it);
        Money amount = Money.total(owed);
        if (!sender.version().isStated() && (owed.size() > 1 || mayHaveOwedOther(it, amount))) {
            return Decision.reject(("%s: the payment of order %s owes %s, and may have owed another amount before."
                            + " Check that you have paid this much, and send the request with expectedVersion")
                    .formatted(StaffCommand.VERSION_REQUIRED, it.orderId(), amount));
        }
        List<Refund> repaid = it.returns().refunds(RefundStatus.FAILED);
        Captured next = it;
        if (!amount.equals(it.bill().zero().plus(amounts(repaid)))) {
            // It is for a cancellation, or less is owed than has failed.
            String key = nextKey(it, repaid.isEmpty() ? "repaid-" : Refunds.RETRY);
            repaid = List.of(new Refund(key, amount, RefundStatus.REPAID, null));
            next = Refunds.withoutFailures(it, now).withAuthor(key, sender.author());
        }
        for (Refund refund : repaid) {
            next = next.with(Returns.of(refund.with(RefundStatus.REPAID)), now)
                    .withAuthor(Captured.repaymentOf(refund.key()), sender.author());
        }
        return refunds.follow(it, next, now);
    }

    /** Returns whether a sender with an older reading may have paid another amount, or repeats a repayment. */
    private static boolean mayHaveOwedOther(Captured it, Money amount) {
        List<Refund> unpaid = it.returns().refunds().stream()
                .filter(refund -> refund.status() == RefundStatus.FAILED
                        || refund.status() == RefundStatus.REPLACED
                        || refund.status() == RefundStatus.CANCELLED)
                .toList();
        long debts =
                unpaid.stream().filter(refund -> !it.bill().isRetry(refund)).count();
        return it.returns().has(RefundStatus.REPAID)
                || !it.claims().decisions().isEmpty()
                || debts > 1 && !areOfWholePayment(it, unpaid)
                || !Set.copyOf(amounts(unpaid)).equals(Set.of(amount));
    }

    /** Two refunds of the whole payment are attempts to pay one debt. */
    private static boolean areOfWholePayment(Captured it, List<Refund> unpaid) {
        return unpaid.stream()
                .allMatch(refund -> refund.amount().equals(it.bill().amount()));
    }

    private static List<Money> amounts(List<Refund> refunds) {
        return refunds.stream().map(Refund::amount).toList();
    }

    Decision<Payment, ProviderCall> decide(Captured it, DecisionMade decision, Instant now) {
        Optional<Owed> owed = Owed.of(it).stream()
                .filter(item ->
                        item.id().equals(decision.owed()) && item.actions().contains(OwedAction.DECIDE))
                .findFirst();
        if (owed.isEmpty()) {
            return Decision.reject(("the payment of order %s has no %s to decide on. Read its `owed`, and choose an"
                            + " item that has the action DECIDE")
                    .formatted(it.orderId(), decision.owed()));
        }
        Money refund = decision.refund();
        Money most = owed.get().amount();
        if (!refund.isSameCurrency(most) || refund.isNegative() || refund.isGreaterThan(most)) {
            return Decision.reject("the refund for %s of order %s must be from zero to the %s that is owed, but was %s"
                    .formatted(decision.owed(), it.orderId(), most, refund));
        }
        String author = decision.sender().author();
        Captured next =
                it.with(it.claims().with(new OperatorDecision(decision.owed(), refund, most.minus(refund), author)));
        Optional<Refund> earlier = it.returns().refund(decision.owed());
        if (earlier.isPresent()) {
            return refunds.follow(it, replacing(next, earlier.get(), refund, author, now), now);
        }
        int number = Integer.parseInt(decision.owed().substring(Debts.RETURN.length()));
        return refunds.follow(it, payingReturn(next, number, refund, author), now);
    }

    private static Captured replacing(Captured it, Refund earlier, Money amount, @Nullable String author, Instant now) {
        boolean hasFailed = earlier.status() == RefundStatus.FAILED || earlier.status() == RefundStatus.REPLACED;
        Captured next = hasFailed ? marking(it, Stream.of(earlier), RefundStatus.REPLACED, now) : it;
        if (amount.isZero()) {
            return next;
        }
        Optional<Integer> number = it.claims().returnOf(earlier);
        if (number.isPresent() && !hasFailed) {
            return payingReturn(next, number.get(), amount, author);
        }
        String key = nextKey(it, hasFailed || it.bill().isRetry(earlier) ? Refunds.RETRY : "decided-");
        return asked(next, key, amount, now).withAuthor(key, author);
    }

    /** Sets the return's claim to this much more than it has been sent. {@link Debts} then finds that due. */
    private static Captured payingReturn(Captured it, int number, Money amount, @Nullable String author) {
        Claim claim = claim(it, number).decided(amount.plus(Debts.sent(it, number)), it.unassigned());
        Captured next = it.with(it.claims().with(number, claim));
        return amount.isZero() ? next : next.withAuthor(ReturnKey.next(it, number), author);
    }

    private static Claim claim(Captured it, int number) {
        return Objects.requireNonNull(it.claims().returns().get(number));
    }
}
