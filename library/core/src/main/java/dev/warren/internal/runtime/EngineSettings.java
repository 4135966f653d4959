package dev.warren.internal.runtime;

import dev.warren.internal.amqp.TopologySettings;
import dev.warren.internal.deadletters.DeadLetterSettings;
import dev.warren.internal.handlers.HandlerSettings;
import dev.warren.internal.health.HealthSettings;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.jdbc.RetentionSettings;
import dev.warren.internal.recovery.RecoverySettings;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.internal.support.Settings;
import java.util.List;
import java.util.Map;

/** The values of all {@code messaging.*} settings. */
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
