package dev.warren.conformance;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Chooses rows so that every two values of different dimensions are together in at least one row. */
final class Pairwise {

    private Pairwise() {}

    /**
     * Builds an orthogonal array. For a prime p, any two of the columns {@code a + k * b (mod p)} and {@code b} contain
     * each pair exactly once. So p * p rows cover p + 1 dimensions of p values, which is the minimum. A dimension with
     * fewer values uses its first values more often.
     */
    static <T> List<List<T>> rows(List<List<T>> dimensions, long seed) {
        int needed = dimensions.stream().mapToInt(List::size).reduce(dimensions.size() - 1, Math::max);
        int prime = BigInteger.valueOf(needed - 1L).nextProbablePrime().intValue();
        var random = new Random(seed);
        List<Integer> columns = shuffled(prime + 1, random);
        var symbols = dimensions.stream().map(it -> shuffled(prime, random)).toList();
        var rows = new ArrayList<List<T>>();
        for (int a = 0; a < prime; a++) {
            for (int b = 0; b < prime; b++) {
                var row = new ArrayList<T>();
                for (List<T> values : dimensions) {
                    int column = columns.get(row.size());
                    int symbol = symbols.get(row.size()).get(column == prime ? b : (a + column * b) % prime);
                    row.add(values.get(symbol % values.size()));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Returns a few of the rows, which together contain every value. No two dimensions may have a value in common. */
    static <T> List<List<T>> sample(List<List<T>> rows) {
        var unseen = new HashSet<T>();
        rows.forEach(unseen::addAll);
        var sample = new ArrayList<List<T>>();
        while (!unseen.isEmpty()) {
            List<T> best = Collections.max(
                    rows,
                    Comparator.comparing(
                            row -> row.stream().filter(unseen::contains).count()));
            sample.add(best);
            best.forEach(unseen::remove);
        }
        return sample;
    }

    private static List<Integer> shuffled(int size, Random random) {
        var numbers = new ArrayList<>(IntStream.range(0, size).boxed().toList());
        Collections.shuffle(numbers, random);
        return numbers;
    }
}
