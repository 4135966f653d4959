package dev.warren.internal.recovery;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.time.Duration;

@Setting.Group(
        name = "messaging.recovery",
        meaning = "Detection and recovery of missing events, under `messaging.recovery`.")
public record RecoverySettings(
        @Setting(
                usual = "20s",
                meaning = "Interval at which an instance compares the markers in its database and on its broker,"
                        + " 100 ms to 1 min")
        Duration interval,

        @Setting(
                usual = "true",
                meaning = "Whether events that never reached the service, because its broker or queue was replaced,"
                        + " are delivered from the journal without an operator")
        boolean deliverMissed) {

    public RecoverySettings {
        Settings.between("messaging.recovery.interval", interval, Duration.ofMillis(100), Duration.ofMinutes(1));
    }
}
