package dev.warren.messaging.runtime;

import dev.warren.messaging.Commands;
import dev.warren.messaging.Contract;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.MessagingConfiguration.RegistryConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.Settings;
import dev.warren.messaging.batch.ServiceRuntime;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.broker.Connections;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.deadletters.DeadLetterSettings;
import dev.warren.messaging.handlers.HandlerSettings;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.health.HealthSettings;
import dev.warren.messaging.health.ProgressMonitor;
import dev.warren.messaging.migrations.LargeTableIndexes;
import dev.warren.messaging.recovery.RecoverySettings;
import dev.warren.messaging.recovery.Subscriber;
import dev.warren.messaging.requests.RequestSettings;
import dev.warren.messaging.retention.Cleaner;
import dev.warren.messaging.retention.RetentionSettings;
import dev.warren.messaging.supervision.Lifecycle;
import dev.warren.messaging.topology.TopologySettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the settings and dependencies of one service, and starts its {@link RunningService} once. */
@ApiStatus.Internal
public final class Engine {
    private static final Logger log = LoggerFactory.getLogger(Engine.class);

    /** The record classes that define all {@code messaging.*} settings. */
    public static final List<Class<? extends Record>> SETTINGS = List.of(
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

    final DeadLetterSettings deadLetterSettings;
    final HandlerSettings handlerSettings;
    final RetentionSettings retention;
    final RecoverySettings recoverySettings;
    final RequestSettings requestSettings;
    final TopologySettings topology;
    final Cleaner cleaner;
    private final LargeTableIndexes indexes;
    private final MessagingConfiguration configuration;
    private final Dependencies dependencies;
    private final ProgressMonitor progress;
    private final Lifecycle lifecycle = new Lifecycle();
    private volatile @Nullable RunningService service;
    private @Nullable Set<String> unjournalled;
    Function<Subscriber, List<String>> recoveryWarnings = it -> List.of();

    /**
     * Reads the settings. Does not connect to the broker or the database.
     *
     * @throws IllegalArgumentException if a setting is out of range
     */
    public Engine(Settings.Source settings, Dependencies given) {
        Connections.requireClient();
        configuration = Settings.read(MessagingConfiguration.class, settings);
        dependencies = given.in(new Schema(configuration.schema()));
        deadLetterSettings = Settings.read(DeadLetterSettings.class, settings);
        handlerSettings = Settings.read(HandlerSettings.class, settings);
        retention = Settings.read(RetentionSettings.class, settings);
        recoverySettings = Settings.read(RecoverySettings.class, settings);
        requestSettings = Settings.read(RequestSettings.class, settings);
        topology = Settings.read(TopologySettings.class, settings);
        progress = new ProgressMonitor(
                Settings.read(HealthSettings.class, settings).stallThreshold());
        indexes = new LargeTableIndexes(dependencies.database(), configuration.migrations());
        cleaner = new Cleaner(
                dependencies.database(),
                Stream.concat(retention.tables().stream(), given.aged().stream())
                        .toList(),
                retention,
                given.clock(),
                given.meters());
        given.broker().setAutomaticRecoveryEnabled(false);
        given.broker().setTopologyRecoveryEnabled(false);
    }

    /** Names the consumed types that the journal does not keep. By default, they are those with personal data. */
    public void setUnjournalled(Set<String> types) {
        unjournalled = Set.copyOf(types);
    }

    /** Sets the function that describes what a subscriber would repeat if a recovery gave it an event again. */
    public void setRecoveryWarnings(Function<Subscriber, List<String>> warnings) {
        recoveryWarnings = warnings;
    }

    boolean isJournalled(String type, Privacy privacy) {
        return unjournalled == null ? privacy.isImpersonal(type) : !unjournalled.contains(type);
    }

    /** Starts a service in the background. With an application, events go to its handlers first. */
    @SuppressWarnings("unchecked") // the runtime was created for this service
    public <E, K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Service<E, K, S, I, F> decider, Handlers.@Nullable Application application) {
        start(decider.participant(), decider.contract(), Optional.of(decider), application);
        return (Commands<I, S>) service().runtime().commands();
    }

    /** Starts a service that has handlers and no decider in the background. */
    public <E> void start(Participant participant, Contract<E> contract, Handlers.Application application) {
        start(participant, contract, Optional.<Service<E, String, Object, Object, Object>>empty(), application);
    }

    private <E, K extends Comparable<K>, S, I, F> void start(
            Participant participant,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> decider,
            Handlers.@Nullable Application application) {
        if (service != null) {
            throw new IllegalStateException("This Messaging instance already runs a service. Call serve only once");
        }
        var assembled = new RunningService(this, participant, contract, decider, application);
        if (configuration.migrations().only()) {
            migrateAndExit(assembled.runtime());
        }
        service = assembled;
        assembled.start();
    }

    /**
     * Ends the process, as {@code messaging.migrations.only} promises. An exception could not report success to an init
     * container, and after a failure the application's threads could keep the process alive.
     */
    private static void migrateAndExit(ServiceRuntime<?, ?, ?, ?, ?> runtime) {
        try {
            runtime.migrate();
            System.exit(0);
        } catch (IllegalStateException e) {
            log.error("The process ends because {}", e.getMessage(), e.getCause());
            System.exit(1);
        } catch (InterruptedException e) {
            throw new IllegalStateException("The migration was interrupted before the tables were up to date", e);
        }
    }

    /** Returns the service, or empty before it is started. */
    public Optional<RunningService> started() {
        return Optional.ofNullable(service);
    }

    /** Returns the service, which must have been started. */
    public RunningService service() {
        return Objects.requireNonNull(service, "The service has not been started. Call serve first");
    }

    public MessagingConfiguration configuration() {
        return configuration;
    }

    /** Returns the dependencies, with the database set to the service's schema. */
    public Dependencies dependencies() {
        return dependencies;
    }

    public ProgressMonitor progress() {
        return progress;
    }

    public Lifecycle lifecycle() {
        return lifecycle;
    }

    public LargeTableIndexes indexes() {
        return indexes;
    }
}
