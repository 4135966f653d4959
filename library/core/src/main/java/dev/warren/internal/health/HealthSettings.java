package dev.warren.internal.health;

import dev.warren.internal.support.Setting;
import dev.warren.internal.support.Settings;
import java.time.Duration;

@Setting.Group(name = "messaging.health", meaning = "When health reports a problem, under `messaging.health`.")
public record HealthSettings(
        @Setting(
                usual = "40s",
                meaning = "How long due work may stay unfinished before health, metrics and the log report a stall")
        Duration stallThreshold) {

    public HealthSettings {
        Settings.between("messaging.health.stall-threshold", stallThreshold, Duration.ofSeconds(1), Duration.ofDays(1));
    }
}
