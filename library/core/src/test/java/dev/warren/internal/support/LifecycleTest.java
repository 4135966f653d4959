package dev.warren.internal.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.support.Lifecycle.Phase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LifecycleTest {
    private final Lifecycle lifecycle = new Lifecycle();
    private final List<String> started = new ArrayList<>();
    private final List<String> stopped = new ArrayList<>();

    private void start(Phase phase, String part) {
        lifecycle.start(phase, () -> started.add(part), () -> stopped.add(part));
    }

    @Test
    void parts_stop_once_in_the_reverse_order_of_their_phases_and_then_of_their_starts() throws Exception {
        start(Phase.RUNTIME, "links");
        start(Phase.HANDLERS, "handlers");
        start(Phase.RUNTIME, "relay");

        lifecycle.stop();
        lifecycle.stop();

        assertThat(stopped).containsExactly("handlers", "relay", "links");
    }

    @Test
    void a_part_whose_start_failed_is_stopped() throws Exception {
        Lifecycle.Start<IllegalStateException> failing = () -> {
            throw new IllegalStateException("half started");
        };
        assertThatThrownBy(() -> lifecycle.start(Phase.RUNTIME, failing, () -> stopped.add("relay")))
                .hasMessage("half started");

        lifecycle.stop();

        assertThat(stopped).containsExactly("relay");
    }

    @Test
    void no_part_starts_after_the_stop() throws Exception {
        lifecycle.stop();

        start(Phase.MAINTENANCE, "dead letters");

        assertThat(started).isEmpty();
    }

    @Test
    void a_part_is_stopped_again_if_the_stop_overtook_its_start() throws Exception {
        lifecycle.start(
                Phase.MAINTENANCE,
                () -> {
                    lifecycle.stop();
                    started.add("dead letters");
                },
                () -> stopped.add("with " + started));

        assertThat(stopped).containsExactly("with []", "with [dead letters]");
    }
}
