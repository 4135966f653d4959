package dev.warren.payments.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.payments.export.Admission.Permit;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdmissionTest {

    private Instant now = Instant.EPOCH;
    private final Admission admission = new Admission(() -> now);
    private final List<Permit> running = Stream.generate(
                    () -> admission.tryAcquire().orElseThrow())
            .limit(Admission.MOST_EXPORTS)
            .toList();

    @Test
    void a_further_export_is_refused_until_one_has_ended() {
        assertThat(admission.tryAcquire()).isEmpty();

        running.getFirst().release();
        running.getFirst().release();

        assertThat(admission.tryAcquire()).isPresent();
        assertThat(admission.tryAcquire()).isEmpty();
    }

    @Test
    void a_stalled_export_loses_its_place_only_to_another() {
        now = now.plus(Admission.STALLED_AFTER).plusSeconds(1);
        assertThat(running.stream().skip(1).map(Permit::renew)).containsOnly(true);

        assertThat(admission.tryAcquire()).isPresent();

        assertThat(running.getFirst().renew()).isFalse();
        assertThat(admission.tryAcquire()).isEmpty();
    }
}
