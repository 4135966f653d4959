package dev.warren.internal.deadletters;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;

@Setting.Group(name = "messaging.dead-letters", meaning = "Settings for dead letters, under `messaging.dead-letters`.")
public record DeadLetterSettings(
        @Setting(usual = "50", meaning = "Maximum number of messages per second that a bulk redrive sends, 1 to 10,000")
        int redriveRate) {

    public DeadLetterSettings {
        Settings.between("messaging.dead-letters.redrive-rate", redriveRate, 1, 10_000);
    }
}
