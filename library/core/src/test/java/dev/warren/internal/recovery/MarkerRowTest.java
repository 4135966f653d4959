package dev.warren.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.recovery.MarkerRow.Finding;
import dev.warren.internal.recovery.MarkerRow.Observation;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.recovery.Gap.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkerRowTest {

    private static final Participant SERVICE = new Participant("stock", "stock", Set.of());
    private static final UUID CONFIRMED = new UUID(0, 1);
    private static final UUID UNSENT = new UUID(0, 2);
    private static final UUID FOREIGN = new UUID(0, 3);

    private static MarkerRow row(boolean hasMoved) {
        return new MarkerRow(
                List.of(UNSENT), CONFIRMED, List.of(), null, hasMoved, false, false, Instant.EPOCH, null, null);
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
        var empty = new MarkerRow(List.of(), null, List.of(), null, false, false, false, Instant.EPOCH, null, null);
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
        var row = new MarkerRow(
                List.of(at(5), at(4), at(3)), at(4), List.of(), null, false, false, false, Instant.EPOCH, null, null);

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

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # The database                        | behind | same broker | moved | owner | consumed | result
            has failed over under this instance   | 79     | true        | true  | true  | false    | continues
            has failed over before its start      | 79     | true        | true  | false | false    | continues
            may be a fresh copy                   | 5      | true        | true  | false | true     | waits
            has a rival that does not wait        | 5      | true        | false | false | true     | continues
            was restored                          | 81     | true        | true  | false | false    | holds
            was restored under this instance      | 81     | true        | true  | true  | false    | holds
            is the old one after a move           | 81     | true        | false | false | false    | holds
            has used another virtual host so far  | 5      | false       | false | false | false    | holds
            """)
    void a_foreign_marker_holds_work_unless_less_than_a_minute_is_lost(
            String name,
            int seconds,
            boolean isSame,
            boolean hasMoved,
            boolean isOwner,
            boolean isUsed,
            String result) {
        var broker = new UUID(0, 7);
        var row = new MarkerRow(
                List.of(at(0)), at(0), List.of(broker), null, hasMoved, false, false, Instant.EPOCH, null, null);
        var found = new Marker(at(seconds * 1000L), isSame ? broker : new UUID(0, 8), Instant.EPOCH, List.of());
        Finding finding = row.diagnose(new Observation(found.id(), null, false, false, true), SERVICE)
                .orElseThrow();

        var takeover = Takeover.of(row, found, finding, isOwner, isUsed, Duration.ofSeconds(20));

        assertThat(takeover.finding()).isEqualTo(new Finding(Cause.RESTORED, true));
        assertThat(takeover.holds() ? "holds" : takeover.isAllowed() ? "continues" : "waits")
                .isEqualTo(result);
    }

    @Test
    void an_old_marker_means_a_return_only_on_a_broker_that_the_database_has_used() {
        var brokers = List.of(new UUID(0, 7), new UUID(0, 8));
        var row = new MarkerRow(List.of(at(5)), at(5), brokers, null, false, false, false, Instant.EPOCH, null, null);
        var returned = new Finding(Cause.NEW_BROKER, true);
        Function<UUID, Takeover> on = broker -> Takeover.of(
                row, new Marker(at(1), broker, Instant.EPOCH, List.of()), returned, false, false, Duration.ZERO);

        assertThat(on.apply(brokers.getLast())).isEqualTo(new Takeover(returned, false, true));
        assertThat(on.apply(new UUID(0, 9)).holds()).isTrue();
    }

    private static UUID at(long millis) {
        return new UUID(millis << 16 | 0x7000, 0);
    }
}
