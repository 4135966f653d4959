package dev.warren.messaging.deadletters;

import dev.warren.messaging.Setting;
import dev.warren.messaging.Settings;

@Setting.Group(
        name = "messaging.dead-letters",
        meaning = "Settings of the dead letters, under `messaging.dead-letters`.")
public record DeadLetterSettings(
        @Setting(usual = "50", meaning = "messages a second that a redrive of many sends at most, 1 to 10,000")
        int redriveRate) {

    public DeadLetterSettings {
        Settings.between("messaging.dead-letters.redrive-rate", redriveRate, 1, 10_000);
    }
}
