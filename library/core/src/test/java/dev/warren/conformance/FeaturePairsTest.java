package dev.warren.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.warren.conformance.Decision.RefusedAtStartup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeaturePairsTest {

    @Test
    void every_pair_of_features_has_a_decision() {
        assertThat(Pair.all()).filteredOn(it -> Decisions.find(it).isEmpty()).isEmpty();
    }

    /** A service that passes its checks fails later, with other words, because it has no database. */
    @TestFactory
    Stream<DynamicTest> a_refused_pair_stops_the_start_with_its_cause() {
        return Pair.all().stream()
                .flatMap(pair -> Decisions.get(pair) instanceof RefusedAtStartup(String words)
                        ? Stream.of(dynamicTest(pair.toString(), () -> {
                            var service = new ParcelService(FeatureSet.of(pair.first(), pair.second()));
                            assertThatIllegalArgumentException()
                                    .isThrownBy(() -> service.start(service.publishing(service.consuming(0))))
                                    .withMessageContaining(words);
                        }))
                        : Stream.empty());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 987_654})
    void the_runs_exercise_every_other_pair_that_can_meet(long seed) {
        var runs = FeatureRuns.all(seed);

        assertThat(runs.stream().flatMap(it -> it.exercised().stream())).containsAll(FeatureRuns.needingARun());
        assertThat(runs).allMatch(it -> it.isCompatible() && it.lacks().isEmpty());
    }

    @Test
    void the_runs_of_ci_exercise_every_pair_that_can_meet() throws IOException {
        var runs = FeatureRuns.ofCi();
        var missing = new ArrayList<>(FeatureRuns.needingARun());
        runs.forEach(it -> missing.removeAll(it.exercised()));

        assertThat(missing)
                .as("the pairs to add to the runs in %s", FeatureRuns.CI_RUNS)
                .isEmpty();
        assertThat(runs).allMatch(it -> it.isCompatible() && it.lacks().isEmpty());
        assertThat(Feature.values()).allMatch(feature -> runs.stream().anyMatch(it -> it.acts(feature)));
    }

    @Test
    void a_suspended_feature_counts_only_with_the_one_that_suspends_it() {
        assertThat(FeatureSet.parse("ORDERED, DELAYED, BATCH").exercised())
                .extracting(Pair::toString)
                .containsExactly("ORDERED,DELAYED", "DELAYED,BATCH");
    }
}
