package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.amqp.Unacknowledged.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnacknowledgedTest {

    private static final int MEGABYTE = 1_000_000;
    private static final int MAIN = 1;
    private static final int DEAD = 2;

    private long nanos;
    private final Unacknowledged deliveries = new Unacknowledged(10 * MEGABYTE, () -> nanos);

    private boolean comes(int channel, long tag, int size) {
        return deliveries.take(new Place(channel, tag), size, false);
    }

    private boolean comesAgain(int channel, long tag, int size) {
        return deliveries.take(new Place(channel, tag), size, true);
    }

    private List<Long> acknowledged(int channel, long tag) {
        return deliveries.settle(new Place(channel, tag), true).orElse(List.of());
    }

    @Test
    void one_has_room_however_large_it_is_and_the_next_waits_for_it() {
        assertThat(comes(MAIN, 1, 16 * MEGABYTE)).isTrue();
        assertThat(comes(MAIN, 2, MEGABYTE)).isFalse();
        assertThat(deliveries.giveBack()).isEmpty();
        acknowledged(MAIN, 1);
        assertThat(deliveries.giveBack()).containsExactly(new Place(MAIN, 2));
    }

    @Test
    void small_ones_wait_for_no_large_one() {
        comes(MAIN, 1, 16 * MEGABYTE);
        for (int tag = 2; tag < 500; tag++) {
            assertThat(comes(MAIN, tag, 3000)).isTrue();
        }
    }

    @Test
    void who_acknowledges_all_up_to_here_does_not_acknowledge_what_he_never_saw() {
        comes(MAIN, 1, 10);
        comes(MAIN, 2, 9 * MEGABYTE);
        comes(MAIN, 3, 9 * MEGABYTE);
        comes(MAIN, 4, 10);
        comes(DEAD, 1, 10);
        assertThat(acknowledged(MAIN, 4)).containsExactly(1L, 2L, 4L);
        assertThat(deliveries.giveBack()).containsExactly(new Place(MAIN, 3));
        comes(MAIN, 5, 10);
        assertThat(deliveries.settle(new Place(MAIN, 5), true)).isEmpty();
    }

    @Test
    void what_was_given_back_finds_its_room_kept_when_it_comes_again() {
        comes(MAIN, 1, 9 * MEGABYTE);
        comes(MAIN, 2, 9 * MEGABYTE);
        acknowledged(MAIN, 1);
        assertThat(deliveries.giveBack()).hasSize(1);
        assertThat(comes(MAIN, 3, 9 * MEGABYTE)).isFalse();
        assertThat(comesAgain(MAIN, 4, 9 * MEGABYTE)).isTrue();
    }

    @Test
    void room_for_what_another_instance_has_got_is_not_kept_for_long() {
        comes(MAIN, 1, 9 * MEGABYTE);
        comes(MAIN, 2, 9 * MEGABYTE);
        comes(MAIN, 3, 9 * MEGABYTE);
        acknowledged(MAIN, 1);
        assertThat(deliveries.giveBack()).containsExactly(new Place(MAIN, 2));
        assertThat(deliveries.giveBack()).isEmpty();
        nanos += 3_000_000_000L;
        assertThat(deliveries.giveBack()).containsExactly(new Place(MAIN, 3));
    }

    @Test
    void dead_letters_are_stored_while_more_of_them_are_to_come() {
        comes(MAIN, 1, 9 * MEGABYTE);
        comes(MAIN, 2, 9 * MEGABYTE);
        comes(MAIN, 3, 9 * MEGABYTE);
        comes(DEAD, 1, 9 * MEGABYTE);
        acknowledged(MAIN, 1);
        assertThat(deliveries.giveBack()).containsExactly(new Place(DEAD, 1));
        comesAgain(DEAD, 2, 9 * MEGABYTE);
        acknowledged(DEAD, 2);
        assertThat(deliveries.giveBack()).containsExactly(new Place(MAIN, 2));
    }

    @Test
    void a_channel_that_is_gone_holds_nothing_and_its_number_may_be_used_again() {
        comes(MAIN, 1, 9 * MEGABYTE);
        comes(MAIN, 2, 9 * MEGABYTE);
        deliveries.closing(MAIN);
        assertThat(comes(MAIN, 3, 10)).isFalse();
        deliveries.closed(MAIN);
        assertThat(deliveries.held()).isZero();
        assertThat(deliveries.giveBack()).isEmpty();
        assertThat(comes(MAIN, 1, 9 * MEGABYTE)).isTrue();
    }

    @Test
    void a_stream_waits_for_room_but_not_for_ever() throws InterruptedException {
        comes(MAIN, 1, 9 * MEGABYTE);
        assertThat(deliveries.await(new Place(DEAD, 1), 9 * MEGABYTE, 0)).isFalse();
        acknowledged(MAIN, 1);
        assertThat(deliveries.await(new Place(DEAD, 1), 9 * MEGABYTE, 0)).isTrue();
        assertThat(deliveries.held()).isEqualTo(9 * MEGABYTE);
    }
}
