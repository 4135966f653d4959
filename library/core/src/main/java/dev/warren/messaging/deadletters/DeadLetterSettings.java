package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Setting;
import dev.warren.messaging.Settings;
import org.apiguardian.api.API;

@Setting.Group(
        name = "messaging.dead-letters",
        meaning = "Settings of the dead letters, under `messaging.dead-letters`.")
@API(status = INTERNAL)
public record DeadLetterSettings(
        @Setting(usual = "50", meaning = "messages a second that a redrive of many sends at most, 1 to 10,000")
        int redriveRate) {

    public DeadLetterSettings {
        Settings.between("messaging.dead-letters.redrive-rate", redriveRate, 1, 10_000);
    }
}
