package dev.warren;

import java.io.IOException;
import dev.warren.messaging.recovery.QueueReport;
import dev.warren.messaging.recovery.QueueInspection;
import java.util.Set;
import java.util.Collections;
import java.time.Instant;
import java.util.concurrent.TimeoutException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.messaging.broker.Connections;
import dev.warren.messaging.broker.BrokerTrouble;
import dev.warren.messaging.retention.RetentionSettings;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.Settings;
import dev.warren.messaging.broker.ManagementAddress;
import dev.warren.messaging.broker.Tls;
import dev.warren.messaging.check.Deployment;
import dev.warren.messaging.check.DeploymentCheck;
import dev.warren.messaging.check.StartupCheck;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.ordering.WaitingEvents;
import dev.warren.messaging.runtime.Dependencies;
import dev.warren.messaging.runtime.Engine;
import dev.warren.messaging.runtime.EngineSettings;
import dev.warren.messaging.runtime.InstanceMeters;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.topology.Definitions;
import dev.warren.messaging.topology.TopologySettings;
import dev.warren.messaging.tracing.Tracing;
import dev.warren.saga.store.ReleaseCheck;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The database, broker and settings that a {@link WarrenBuilder} collects, with which it checks or creates its service. */
final class EngineOptions {
    private final Description service;
    private final Map<String, Object> settings = new HashMap<>(EngineSettings.BUILDER_DEFAULTS);

    @Nullable
    DataSource database;

    @Nullable
    Transactions transactions;

    @Nullable
    ConnectionFactory broker;

    List<Address> nodes = List.of();
    MeterRegistry meters = Metrics.globalRegistry;
    Tracing tracing = Tracing.none();

    EngineOptions(Description service) {
        this.service = service;
    }

    static ConnectionFactory connectionFactory(String uri) {
        var factory = new ConnectionFactory();
        try {
            if (!uri.matches("amqps?://.*")) {
                throw new IllegalArgumentException("it does not begin with amqp:// or amqps://");
            }
            Tls.setUri(factory, uri);
        } catch (URISyntaxException | GeneralSecurityException | IllegalArgumentException e) {
            // It may hold a password, which is for nobody's log.
            throw new IllegalArgumentException(
                    "The broker URI must have the form amqp://user:password@host:5672/vhost or amqps://…: "
                            + (e instanceof URISyntaxException wrong ? wrong.getReason() : e.getMessage()));
        }
        return factory;
    }

    void set(String setting, Object value) {
        if (setting.equals(ManagementAddress.SETTING)) {
            settings.put(setting, ManagementAddress.uris(value));
            return;
        }
        var type = EngineSettings.GROUPS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .filter(known -> known.name().equals(setting))
                .map(known -> MethodType.methodType((Class<?>) rawOf(known.type()))
                        .wrap()
                        .returnType())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown setting: " + setting));
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "%s must be of type %s but was %s".formatted(setting, type.getSimpleName(), value));
        }
        settings.put(setting, value);
    }

    private <R extends Record> R read(Class<R> group) {
        return Settings.read(group, (setting, type) -> settings.get(setting));
    }

    boolean onlyMigrates() {
        return read(MessagingConfiguration.class).migrations().only();
    }

    /** Returns the data source for Warren's own statements. */
    DataSource tables() {
        return new Schema(read(MessagingConfiguration.class).schema()).on(given(database, "database"));
    }

    private Deployment deployment() {
        return new Deployment(
                service.participant(),
                service.contract(),
                service.declaredHandlers(),
                definitions("/"),
                (setting, type) -> settings.get(setting),
                tables(),
                given(broker, "broker"),
                nodes);
    }

    ServiceParts newParts() {
        DataSource tables = given(database, "database");
        ConnectionFactory connections = given(broker, "broker");
        var ownMeters = InstanceMeters.open(meters, service.name, connections.getVirtualHost());
        try {
            var engine = new Engine(
                    (setting, type) -> settings.get(setting),
                    new Dependencies(
                            connections,
                            nodes,
                            tables,
                            transactions == null ? Transactions.of(tables) : transactions,
                            List.of(Predecessors.FORGOTTEN, WaitingEvents.FORGOTTEN),
                            ownMeters.registry().add(new Statistics.Meters()),
                            tracing,
                            new DatabaseClock(Clock.systemUTC())));
            engine.addMeters(ownMeters);
            return new ServiceParts(service, engine, new StartupCheck(deployment()));
        } catch (RuntimeException e) {
            ownMeters.close();
            throw e;
        }
    }

    private static Type rawOf(Type type) {
        return type instanceof ParameterizedType generic ? generic.getRawType() : type;
    }

    private <T> T given(@Nullable T part, String method) {
        if (part == null) {
            throw new IllegalArgumentException(
                    "%s has no %s. Call .%s(…) before .start()".formatted(service.name, method, method));
        }
        return part;
    }

    List<String> checkSagas() throws SQLException {
        return Sql.transact(tables(), storedSagas()::problems);
    }

    List<String> check(Duration startupTimeout) throws InterruptedException {
        if (!service.handlers.isEmpty() || !service.sagas.isEmpty()) {
            service.check().requireHandlers();
        }
        service.check().requireReadableEvents();
        return DeploymentCheck.run(deployment(), storedSagas()::problems, startupTimeout);
    }

    List<QueueReport> inspectQueues() throws IOException, InterruptedException {
        var kept = read(RetentionSettings.class);
        var inspection = new QueueInspection(
                service.participant(),
                service.contract(),
                service.unjournalled().orElse(Set.of()),
                Instant.now().minus(Collections.min(List.of(kept.inbox(), kept.deadLetters(), kept.audit()))));
        try (var connection = Connections.open(given(broker, "broker"), null, nodes, service.name + " inspects")) {
            return inspection.run(connection);
        } catch (TimeoutException | ShutdownSignalException e) {
            throw new IOException("The broker is unavailable: " + BrokerTrouble.inWords(e), e);
        }
    }

    private ReleaseCheck storedSagas() {
        return new ReleaseCheck(service.sagas.programs(service.codec, service.events()), service.sagas.removed);
    }

    String definitions(String vhost) {
        return Definitions.of(
                vhost,
                service.participant(),
                service.contract(),
                read(TopologySettings.class).journal());
    }
}
