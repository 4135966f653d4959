package dev.warren.events;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.joda.money.Money;

/**
 * Divides money without losing or creating a minor unit, by the largest remainder method.
 *
 * @since 0.1.0
 */
public final class Shares {

    private Shares() {}

    /**
     * Returns one share for each weight. Each is rounded down, and the remaining minor units go to the largest
     * remainders, the earlier one first. The shares add up to the amount, and a weight of zero gets zero. If the amount
     * is at most the sum of the weights, no share exceeds its weight.
     *
     * @throws InvalidFieldException if a value is negative or in another currency, or if the amount is positive and
     *     all weights are zero
     */
    public static List<Money> spread(Money amount, List<Money> weights) {
        Checks.notNegative("amount", amount);
        BigInteger sum = BigInteger.ZERO;
        for (Money weight : weights) {
            Checks.notNegative("weights", weight);
            Checks.sameCurrency("weights", weight, amount);
            sum = sum.add(minor(weight));
        }
        if (amount.isZero()) {
            return Collections.nCopies(weights.size(), amount);
        }
        if (sum.signum() == 0) {
            throw new InvalidFieldException("amount", "must be zero, because its base is zero, but was " + amount);
        }
        long[] shares = new long[weights.size()];
        var remainders = new BigInteger[weights.size()];
        for (int i = 0; i < shares.length; i++) {
            BigInteger[] division =
                    minor(amount).multiply(minor(weights.get(i))).divideAndRemainder(sum);
            shares[i] = division[0].longValueExact();
            remainders[i] = division[1];
        }
        // The sort is stable, so equal remainders keep their order.
        IntStream.range(0, shares.length)
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> remainders[i]).reversed())
                .limit(amount.getAmountMinorLong() - Arrays.stream(shares).sum())
                .forEachOrdered(i -> shares[i]++);
        return Arrays.stream(shares)
                .mapToObj(share -> Money.ofMinor(amount.getCurrencyUnit(), share))
                .toList();
    }

    private static BigInteger minor(Money money) {
        return BigInteger.valueOf(money.getAmountMinorLong());
    }
}
