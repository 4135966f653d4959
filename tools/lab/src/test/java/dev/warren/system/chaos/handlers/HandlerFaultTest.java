package dev.warren.system.chaos.handlers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HandlerFaultTest {

    @Test
    void the_seed_decides_the_schedule() {
        assertThat(HandlerFault.schedule(1, 2))
                .isEqualTo(HandlerFault.schedule(1, 2))
                .isNotEqualTo(HandlerFault.schedule(2, 2));
    }

    @Test
    void every_schedule_has_all_kinds_and_one_fail_over() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(HandlerFault.schedule(seed, 2))
                    .map(HandlerFault::kind)
                    .contains(HandlerFault.Kind.values())
                    .containsOnlyOnce(HandlerFault.Kind.FAIL_OVER);
        }
    }

    @Test
    void a_halt_follows_a_restart_of_its_instance() {
        for (long seed = 0; seed < 100; seed++) {
            List<HandlerFault> faults = HandlerFault.schedule(seed, 2);
            for (int i = 0; i < faults.size(); i++) {
                if (faults.get(i).isHalt()) {
                    assertThat(faults.get(i - 1).endsGroup()).isFalse();
                    assertThat(faults.get(i - 1))
                            .matches(it -> it.isHalt()
                                    || it.kind() == HandlerFault.Kind.KILL
                                    || it.kind() == HandlerFault.Kind.STOP);
                    assertThat(faults.get(i - 1).instance())
                            .isEqualTo(faults.get(i).instance());
                }
            }
        }
    }
}
