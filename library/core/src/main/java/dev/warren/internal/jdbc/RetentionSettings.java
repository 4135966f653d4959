package dev.warren.internal.jdbc;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.time.Duration;
import java.util.List;

@Setting.Group(
        name = "messaging.retention",
        meaning = "Retention periods and cleanup of the library's tables, under `messaging.retention`.")
public record RetentionSettings(
        @Setting(
                usual = "30d",
                meaning = "How long the inbox keeps the ids of handled messages, 8 d to 3650 d."
                        + " The minimum exceeds the week for which the journal can replay a message."
                        + " Only the application's own checks can detect an older duplicate")
        Duration inbox,

        @Setting(
                usual = "30d",
                meaning = "How long Warren remembers how often a message may have crashed its consumer, 1 d to 3650 d")
        Duration suspects,

        @Setting(
                usual = "90d",
                meaning = "How long handled or discarded dead letters are kept after their last"
                        + " failure, 1 d to 3650 d. Parked dead letters do not expire")
        Duration deadLetters,

        @Setting(
                usual = "365d",
                meaning =
                        "How long the audit logs of dead letters, sagas and the console, and records of bulk redrives,"
                                + " are kept, 1 d to 3650 d")
        Duration audit,

        @Setting(usual = "1m", meaning = "Pause between two cleanup runs, 1 s to 1 d")
        Duration interval,

        @Setting(usual = "5000", meaning = "Maximum number of rows cleaned up in one transaction, 100 to 100,000")
        int batchSize) {

    /** The journal keeps at most seven days; one more is for clocks and for messages under way. */
    private static final Duration JOURNAL_AND_A_DAY = Duration.ofDays(8);

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration TEN_YEARS = Duration.ofDays(3650);

    /** A deadline waits for a held event, however old it is. */
    private static final String NOT_HELD =
            "not exists (select from /*warren.*/held_events where message_id = inbox_id::text)";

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
                AgedRows.deleted("/*warren.*/inbox", "handled_at", inbox),
                AgedRows.deleted("/*warren.*/suspects", "last_at", suspects),
                AgedRows.deleted(
                        "/*warren.*/dead_letters", "last_failed_at", "status in ('HANDLED', 'DISCARDED')", deadLetters),
                AgedRows.deleted("/*warren.*/dead_letter_audit", "at", audit),
                AgedRows.deleted("/*warren.*/redrives", "updated_at", "status <> 'RUNNING'", audit),
                AgedRows.deleted("/*warren.*/warren_sagas", "expires_at", Duration.ZERO),
                AgedRows.deleted("/*warren.*/warren_saga_commands", "expires_at", Duration.ZERO),
                AgedRows.deleted("/*warren.*/warren_consumers", "seen_at", DAY),
                AgedRows.deleted("/*warren.*/warren_returning_messages", "returns_at", NOT_HELD, DAY),
                AgedRows.deleted("/*warren.*/warren_saga_audit", "at", audit),
                AgedRows.deleted("/*warren.*/warren_console_audit", "at", audit));
    }
}
