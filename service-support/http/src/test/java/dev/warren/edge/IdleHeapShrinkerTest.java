package dev.warren.edge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleHeapShrinkerTest {

    private static final long ALIVE = 60;

    private boolean isAtRest;
    private long size = 128;
    private int collections;

    private final IdleHeapShrinker heap = new IdleHeapShrinker(() -> isAtRest, () -> size, () -> {
        size = ALIVE;
        collections++;
    });

    private void looks(boolean... atRest) {
        for (boolean rests : atRest) {
            isAtRest = rests;
            heap.look();
        }
    }

    @Test
    void a_pause_between_orders_stops_nobody() {
        looks(false, true, false, true, false);

        assertThat(collections).isZero();
    }

    @Test
    void a_long_rest_is_collected_once_and_again_only_after_the_heap_has_grown() {
        looks(true, true, true, true, false, true, true);
        assertThat(collections).isOne();

        size = 100;
        looks(false, true, true);
        assertThat(collections).isEqualTo(2);
    }
}
