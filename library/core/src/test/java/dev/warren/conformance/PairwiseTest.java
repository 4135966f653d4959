package dev.warren.conformance;

import static dev.warren.conformance.Combination.DIMENSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairwiseTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 987_654})
    void every_pair_of_values_is_in_one_of_49_rows(long seed) {
        var rows = Pairwise.rows(DIMENSIONS, seed);

        assertThat(rows).hasSize(49);
        for (int first = 0; first < DIMENSIONS.size(); first++) {
            for (int second = 0; second < first; second++) {
                int i = first;
                int j = second;
                assertThat(rows.stream()
                                .map(row -> List.of(row.get(i), row.get(j)))
                                .distinct())
                        .hasSize(DIMENSIONS.get(i).size() * DIMENSIONS.get(j).size());
            }
        }
    }

    @Test
    void the_seed_determines_the_rows() {
        assertThat(Pairwise.rows(DIMENSIONS, 1))
                .isEqualTo(Pairwise.rows(DIMENSIONS, 1))
                .isNotEqualTo(Pairwise.rows(DIMENSIONS, 2));
    }

    @Test
    void a_sample_contains_every_value_in_a_few_rows() {
        var sample = Pairwise.sample(Pairwise.rows(DIMENSIONS, 1));

        assertThat(sample).hasSizeLessThan(12);
        assertThat(sample.stream().flatMap(List::stream))
                .containsAll(DIMENSIONS.stream().flatMap(List::stream).collect(Collectors.toSet()));
    }
}
