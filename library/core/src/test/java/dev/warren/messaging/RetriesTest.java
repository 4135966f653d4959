package dev.warren.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetriesTest {

    @Test
    void pauses_follow_each_other_until_there_is_none_left() {
        var retries = Retries.times(2, Rung.SECOND).then(1, Rung.MINUTE);

        assertThat(LongStream.rangeClosed(1, 4)
                        .mapToObj(attempt -> retries.after(attempt).orElse(null)))
                .containsExactly(Rung.SECOND, Rung.SECOND, Rung.MINUTE, null);
    }

    @Test
    void more_than_the_inbox_outlasts_are_refused() {
        assertThatThrownBy(() -> Retries.USUAL.then(Integer.MAX_VALUE, Rung.MINUTE))
                .hasMessage("times must be 1..9991 but was 2147483647");
    }
}
