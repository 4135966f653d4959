package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LastingProblemTest {

    @Test
    void a_problem_is_not_shown_if_the_previous_check_found_none() {
        assertThat(shown("", "migrating", "", "connecting")).isEmpty();
    }

    @Test
    void a_lasting_problem_is_shown_once_and_again_when_it_changes() {
        assertThat(shown("no database", "no database", "no database", "no broker"))
                .containsExactly("no database", "no broker");
    }

    @Test
    void a_problem_that_returns_is_shown_again() {
        assertThat(shown("no broker", "no broker", "", "no broker", "no broker"))
                .hasSize(2);
    }

    private static List<String> shown(String... checks) {
        return Stream.of(checks).filter(new LastingProblem()::isNews).toList();
    }
}
