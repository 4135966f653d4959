package dev.warren.payments.domain;

import dev.warren.payments.provider.Refund;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What the order claims of its payment, and what operators have decided about that.
 *
 * @param returns by the number of the return
 * @param decisions oldest first
 * @param isCancellationInherited whether an earlier release held the cancellation's refund for a dispute
 */
public record Claims(Map<Integer, Claim> returns, List<OperatorDecision> decisions, boolean isCancellationInherited) {

    public static final Claims NONE = new Claims(Map.of(), List.of(), false);

    /**
     * @param owed the {@link Owed#id} that was decided on
     * @param closed the part of it that was closed without paying
     */
    public record OperatorDecision(
            String owed,
            Money refund,
            Money closed,
            @Nullable String author) {}

    public Claims with(int number, Claim claim) {
        var all = new HashMap<>(returns);
        all.put(number, claim);
        return new Claims(Map.copyOf(all), decisions, isCancellationInherited);
    }

    Claims with(OperatorDecision decision) {
        return new Claims(
                returns, Stream.concat(decisions.stream(), Stream.of(decision)).toList(), isCancellationInherited);
    }

    public Claims withCancellationInherited(boolean isInherited) {
        return new Claims(returns, decisions, isInherited);
    }

    boolean isDecided(Refund refund) {
        return decisions.stream().anyMatch(it -> it.owed().equals(refund.key()));
    }

    /** Returns what an operator has closed of a refund without paying it. */
    Money closedOf(Refund refund) {
        return Money.total(
                refund.amount().getCurrencyUnit(),
                decisions.stream()
                        .filter(it -> it.owed().equals(refund.key()))
                        .map(OperatorDecision::closed)
                        .toList());
    }

    /** Returns the number of the return that a refund is for. The refund of a return that a restore lost has none. */
    Optional<Integer> returnOf(Refund refund) {
        return ReturnKey.parse(refund.key())
                .map(ReturnKey::number)
                .filter(number -> returns.get(number) instanceof Claim claim
                        && (refund.units() == null
                                || claim.units() == null
                                || refund.units().equals(claim.units())));
    }
}
