package dev.warren.messaging.retention;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Setting;
import dev.warren.messaging.Settings;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

@Setting.Group(
        name = "messaging.retention",
        meaning = "How long the runtime's own rows are kept, and how they are cleaned; under `messaging.retention`.")
@API(status = INTERNAL)
public record RetentionSettings(
        @Setting(
                usual = "30d",
                meaning = "ids of handled messages, 8 d to 3650 d: longer than the week for which the journal can "
                        + "replay a message. An older duplicate meets only the business's own guards")
        Duration inbox,

        @Setting(usual = "30d", meaning = "attempts at messages that came back again and again, 1 d to 3650 d")
        Duration suspects,

        @Setting(
                usual = "90d",
                meaning = "dead letters that were handled or discarded, 1 d to 3650 d from their last failure; "
                        + "parked ones stay")
        Duration deadLetters,

        @Setting(usual = "365d", meaning = "what people did about dead letters, and redrives of many, 1 d to 3650 d")
        Duration audit,

        @Setting(usual = "1m", meaning = "pause between two rounds, 1 s to 1 d")
        Duration interval,

        @Setting(usual = "5000", meaning = "the most rows cleaned in one transaction, 100 to 100,000")
        int batchSize) {

    /** Seven days of journal, and one for clocks and for messages under way. */
    private static final Duration JOURNAL_AND_A_DAY = Duration.ofDays(8);

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration TEN_YEARS = Duration.ofDays(3650);

    public RetentionSettings {
        Settings.between("messaging.retention.inbox", inbox, JOURNAL_AND_A_DAY, TEN_YEARS);
        Settings.between("messaging.retention.suspects", suspects, DAY, TEN_YEARS);
        Settings.between("messaging.retention.dead-letters", deadLetters, DAY, TEN_YEARS);
        Settings.between("messaging.retention.audit", audit, DAY, TEN_YEARS);
        Settings.between("messaging.retention.interval", interval, Duration.ofSeconds(1), DAY);
        Settings.between("messaging.retention.batch-size", batchSize, 100, 100_000);
    }

    /** What the runtime itself keeps for a while only. */
    public List<AgedRows> tables() {
        return List.of(
                AgedRows.deleted("inbox", "handled_at", inbox),
                AgedRows.deleted("suspects", "last_at", suspects),
                AgedRows.deleted("dead_letters", "last_failed_at", "status in ('HANDLED', 'DISCARDED')", deadLetters),
                AgedRows.deleted("dead_letter_audit", "at", audit),
                AgedRows.deleted("redrives", "updated_at", "status <> 'RUNNING'", audit));
    }
}
