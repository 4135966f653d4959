package dev.warren.messaging.health;

import dev.warren.messaging.Setting;
import dev.warren.messaging.Settings;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

@Setting.Group(name = "messaging.health", meaning = "When health reports a problem, under `messaging.health`.")
@ApiStatus.Internal
public record HealthSettings(
        @Setting(
                usual = "40s",
                meaning = "How long due work may stay unfinished before health, metrics and the log report a stall")
        Duration stallThreshold) {

    public HealthSettings {
        Settings.between("messaging.health.stall-threshold", stallThreshold, Duration.ofSeconds(1), Duration.ofDays(1));
    }
}
