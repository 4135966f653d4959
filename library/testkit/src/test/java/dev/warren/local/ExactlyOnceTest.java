package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExactlyOnceTest {

    @Test
    void what_is_lost_twice_or_without_a_cause_is_named() {
        assertThat(ExactlyOnce.compare(List.of("a", "b", "c"), List.of("d", "c", "a", "c")))
                .containsExactly("b is lost", "c is there 2 times", "d has no cause");
    }

    @Test
    void a_run_in_which_nothing_happened_proves_nothing() {
        assertThat(ExactlyOnce.compare(List.of(), List.of())).containsExactly("there is no cause at all");
    }
}
