package dev.warren.system.prices;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The running sums of a table, by the code of their currency. The empty code has the sum of all rows. */
final class Sums {
    private static final class Sum {
        /** The number of rows above each start of a section, by their sum. */
        private final TreeMap<Double, Integer> starts = new TreeMap<>(Map.of(0.0, 0));

        private double amount;
        private int rows;
    }

    private final Map<String, Sum> byCurrency = new HashMap<>();

    void add(String currency, double amount) {
        if (amount > 0) {
            for (String key : Set.copyOf(List.of("", currency))) {
                Sum sum = of(key);
                sum.amount += amount;
                sum.rows++;
            }
        }
    }

    void startSection() {
        byCurrency.values().forEach(it -> it.starts.put(it.amount, it.rows));
    }

    /** Returns the number of rows, from the start of any section to here, that add up to an amount, or 0. */
    int rowsThatAddUpTo(String currency, double amount) {
        Sum sum = of(currency);
        double rest = sum.amount - amount;
        return Stream.concat(
                        Stream.ofNullable(sum.starts.floorEntry(rest)),
                        Stream.ofNullable(sum.starts.ceilingEntry(rest)))
                .filter(it -> isRounded(it.getKey(), rest, sum.rows - it.getValue()))
                .mapToInt(it -> sum.rows - it.getValue())
                .max()
                .orElse(0);
    }

    boolean isCount(double amount) {
        return amount > 1 && amount == of("").rows;
    }

    boolean isMean(String currency, double amount) {
        Sum sum = of(currency);
        return sum.rows > 1 && isRounded(sum.amount / sum.rows, amount, 2);
    }

    private Sum of(String currency) {
        return byCurrency.computeIfAbsent(currency, it -> new Sum());
    }

    /** A spreadsheet adds the amounts before they are rounded, so its sum can differ by half a cent for each. */
    private static boolean isRounded(double one, double other, int rows) {
        return Math.abs(one - other) <= 0.005 * rows + 1e-6;
    }
}
