package dev.warren.messaging.runtime;

import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.MessagingConfiguration.RegistryConfiguration;
import dev.warren.messaging.Settings;
import dev.warren.messaging.deadletters.DeadLetterSettings;
import dev.warren.messaging.handlers.HandlerSettings;
import dev.warren.messaging.health.HealthSettings;
import dev.warren.messaging.recovery.RecoverySettings;
import dev.warren.messaging.requests.RequestSettings;
import dev.warren.messaging.retention.RetentionSettings;
import dev.warren.messaging.topology.TopologySettings;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** The values of all {@code messaging.*} settings. */
@ApiStatus.Internal
public record EngineSettings(
        MessagingConfiguration messaging,
        DeadLetterSettings deadLetters,
        HandlerSettings handlers,
        RetentionSettings retention,
        RecoverySettings recovery,
        RequestSettings requests,
        TopologySettings topology,
        HealthSettings health) {

    /** The record classes that define all {@code messaging.*} settings. */
    public static final List<Class<? extends Record>> GROUPS = List.of(
            MessagingConfiguration.class,
            OutboxConfiguration.class,
            RegistryConfiguration.class,
            MigrationsConfiguration.class,
            HandlerSettings.class,
            HealthSettings.class,
            DeadLetterSettings.class,
            RecoverySettings.class,
            RequestSettings.class,
            RetentionSettings.class,
            TopologySettings.class);

    /**
     * The defaults of the builder and the starters that replace those of the records. Such an application migrates its
     * own tables, and no administrator is assumed to create its queues.
     */
    public static final Map<String, Object> BUILDER_DEFAULTS =
            Map.of("messaging.migrations.application-scripts", false, "messaging.topology.declare", true);

    static EngineSettings read(Settings.Source source) {
        return new EngineSettings(
                Settings.read(MessagingConfiguration.class, source),
                Settings.read(DeadLetterSettings.class, source),
                Settings.read(HandlerSettings.class, source),
                Settings.read(RetentionSettings.class, source),
                Settings.read(RecoverySettings.class, source),
                Settings.read(RequestSettings.class, source),
                Settings.read(TopologySettings.class, source),
                Settings.read(HealthSettings.class, source));
    }
}
