package dev.warren.messaging.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.messaging.Participant;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.MarkerRow.Finding;
import dev.warren.messaging.recovery.MarkerRow.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MarkerRowTest {

    private static final Participant SERVICE = new Participant("stock", "stock", Set.of());
    private static final UUID CONFIRMED = new UUID(0, 1);
    private static final UUID UNSENT = new UUID(0, 2);
    private static final UUID FOREIGN = new UUID(0, 3);

    private static MarkerRow row(boolean hasMoved) {
        return new MarkerRow(List.of(UNSENT), CONFIRMED, hasMoved, false, false, Instant.EPOCH, null, null);
    }

    @Test
    void a_crash_before_or_after_the_broker_has_the_next_marker_is_no_finding() {
        for (UUID onBroker : List.of(CONFIRMED, UNSENT)) {
            assertThat(row(false).diagnose(new Observation(onBroker, null, false, false, false), SERVICE))
                    .isEmpty();
        }
    }

    @Test
    void a_foreign_marker_is_another_database_only_if_this_one_has_kept_its_own() {
        assertThat(row(false).diagnose(new Observation(FOREIGN, UNSENT, false, false, false), SERVICE))
                .contains(new Finding(Cause.SHARED_QUEUE, true));
        assertThat(row(false).diagnose(new Observation(FOREIGN, FOREIGN, false, false, false), SERVICE))
                .contains(new Finding(Cause.RESTORED, true));
    }

    @Test
    void with_another_database_server_only_a_broker_that_was_never_used_proves_that_nothing_was_undone() {
        assertThat(row(true).diagnose(new Observation(null, null, true, true, false), SERVICE))
                .contains(new Finding(Cause.NEW_BROKER, false));
        assertThat(row(true).diagnose(new Observation(null, null, false, true, false), SERVICE))
                .contains(new Finding(Cause.NEW_BROKER, true));
        assertThat(row(true).diagnose(new Observation(CONFIRMED, null, false, true, false), SERVICE))
                .contains(new Finding(Cause.QUEUE_REPLACED, true));
    }

    @Test
    void empty_tables_are_a_finding_unless_the_service_catches_up() {
        var empty = new MarkerRow(List.of(), null, false, false, false, Instant.EPOCH, null, null);
        var seen = new Observation(FOREIGN, null, false, false, false);

        assertThat(empty.diagnose(seen, SERVICE)).contains(new Finding(Cause.RESTORED, true));
        assertThat(empty.diagnose(seen, SERVICE.catchingUp())).isEmpty();
    }

    @Test
    void a_missing_marker_proves_no_new_broker_while_a_queue_remains() {
        assertThat(row(false).diagnose(new Observation(null, null, false, false, true), SERVICE))
                .contains(new Finding(Cause.MARKER_LOST, true));
        assertThat(row(false).diagnose(new Observation(null, null, true, false, true), SERVICE))
                .contains(new Finding(Cause.MARKER_LOST, true));
        assertThat(row(false).diagnose(new Observation(null, null, false, true, true), SERVICE))
                .contains(new Finding(Cause.QUEUE_REPLACED, true));
    }

    @Test
    void only_the_latest_markers_prove_that_the_broker_is_the_same() {
        var row = new MarkerRow(List.of(at(5), at(4), at(3)), at(4), false, false, false, Instant.EPOCH, null, null);

        for (UUID earlier : List.of(at(3), at(1))) {
            assertThat(row.diagnose(new Observation(earlier, null, false, false, true), SERVICE))
                    .contains(new Finding(Cause.NEW_BROKER, true));
        }
        assertThat(row.diagnose(new Observation(at(3), at(3), false, false, true), SERVICE))
                .as("an instance that stays on the old broker during a move")
                .isEmpty();
        assertThat(row.diagnose(new Observation(at(6), null, false, false, true), SERVICE))
                .contains(new Finding(Cause.RESTORED, true));
    }

    private static UUID at(long millis) {
        return new UUID(millis << 16 | 0x7000, 0);
    }
}
