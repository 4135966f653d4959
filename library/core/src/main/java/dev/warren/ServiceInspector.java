package dev.warren;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.TopologySettings;
import dev.warren.internal.codec.WireFields;
import dev.warren.internal.declarations.ServiceEvents;
import dev.warren.internal.handlers.HandlerSettings;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.RetentionSettings;
import dev.warren.internal.recovery.QueueInspection;
import dev.warren.internal.runtime.ConsumedType;
import dev.warren.internal.runtime.Deployment;
import dev.warren.internal.runtime.DeploymentCheck;
import dev.warren.internal.runtime.PublishedFields;
import dev.warren.internal.runtime.PublishedType;
import dev.warren.internal.saga.ReleaseCheck;
import dev.warren.internal.saga.SagaInspection;
import dev.warren.internal.support.Routes;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.QueueReport;
import dev.warren.saga.SagaReport;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** Checks and exports a builder's service without starting it. */
record ServiceInspector(Description service, EngineOptions options) {

    Deployment deployment() {
        return new Deployment(
                service.participant(),
                service.contract(),
                service.declaredHandlers(),
                definitions("/"),
                options.source(),
                options.tables(),
                options.given(options.broker, "broker"),
                options.nodes);
    }

    List<String> checkSagas() throws SQLException {
        return Sql.transact(options.tables(), storedSagas()::problems);
    }

    List<String> check(Duration startupTimeout) throws InterruptedException {
        if (!service.handlers.isEmpty() || !service.sagas.isEmpty()) {
            service.check().requireHandlers();
        }
        service.check().requireReadableEvents();
        return DeploymentCheck.run(
                deployment(),
                new DeploymentCheck.Refusals(
                        storedSagas()::problems,
                        this::renamedListeners,
                        options.tableCheck,
                        transaction -> publishedFields().problems(transaction)),
                startupTimeout);
    }

    PublishedFields publishedFields() {
        var types = new ArrayList<PublishedType>();
        for (Class<?> event : service.published) {
            String name = service.definition(event).name();
            boolean isPlain = service.routing.destinations.containsKey(event);
            boolean isCertain = isPlain || !service.inferred.contains(event) || !service.consumed.contains(event);
            Set<String> removed = Set.copyOf(service.removedFields.getOrDefault(event, Set.of()));
            WireFields.of(service.codec, event, isPlain)
                    .ifPresent(fields -> types.add(new PublishedType(name, event, fields, removed, isCertain)));
        }
        return new PublishedFields(service.name, types, consumedTypes());
    }

    private List<ConsumedType> consumedTypes() {
        var types = new ArrayList<ConsumedType>();
        Routes routes = service.participant().routes();
        String worker =
                Objects.requireNonNullElse(options.read(HandlerSettings.class).worker(), "");
        for (Class<?> event : service.consumed) {
            // The stricter check of a published class covers its reading too.
            if (service.published.contains(event) && !service.inferred.contains(event)) {
                continue;
            }
            String name = service.definition(event).name();
            Map<String, String> fields = WireFields.read(
                    service.codec, event, service.genericTypes.getOrDefault(event, event), routes.hasSource(name));
            Set<String> removed = Set.copyOf(service.removedFields.getOrDefault(event, Set.of()));
            if (!fields.isEmpty()) {
                types.add(new ConsumedType(name, worker, event, fields, removed));
            }
        }
        return types;
    }

    private List<String> renamedListeners(java.sql.Connection transaction) throws SQLException {
        String exists = "select from pg_class where oid = to_regclass(/*warren.*/'warren_instances')";
        if (Sql.select(transaction, exists, row -> true).isEmpty()) {
            return List.of();
        }
        var instances = new InstanceDeclarations(service.participant(), options.tables());
        return new HandlerChanges(service).sinceLastRelease(instances, transaction);
    }

    List<QueueReport> inspectQueues() throws IOException, InterruptedException {
        var kept = options.read(RetentionSettings.class);
        var inspection = new QueueInspection(
                service.participant(),
                service.contract(),
                service.unjournalled(),
                Instant.now().minus(Collections.min(List.of(kept.inbox(), kept.deadLetters(), kept.audit()))));
        try (var connection = connect()) {
            return inspection.run(connection);
        } catch (TimeoutException | ShutdownSignalException e) {
            throw new IOException("The broker is unavailable: " + BrokerFailures.describe(e), e);
        }
    }

    List<SagaReport> inspectSagas(Instant snapshot) throws IOException, SQLException, InterruptedException {
        if (snapshot.isAfter(Instant.now())) {
            throw new IllegalArgumentException("snapshot must be in the past but was " + snapshot);
        }
        var inspection =
                new SagaInspection(service.name, service.sagas.programs(service.codec, service.events()), snapshot);
        try (var connection = connect()) {
            return inspection.run(connection, options.tables());
        } catch (TimeoutException | ShutdownSignalException e) {
            throw new IOException("The broker is unavailable: " + BrokerFailures.describe(e), e);
        }
    }

    private Connection connect() throws IOException, TimeoutException {
        return Connections.open(
                options.given(options.broker, "broker"), null, options.nodes, service.name + " inspects");
    }

    private ReleaseCheck storedSagas() {
        return new ReleaseCheck(service.sagas.programs(service.codec, service.events()), service.sagas.removed);
    }

    String definitions(String vhost) {
        return Definitions.of(
                vhost,
                service.participant(),
                service.contract(),
                options.read(TopologySettings.class).journal());
    }

    String asyncApi() {
        return ServiceEvents.asyncApi(service.participant(), service.events().definitions(), service.json)
                .toPrettyString();
    }
}
