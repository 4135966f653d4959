package dev.warren;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.declarations.TypeNames;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.runtime.DeclaredEvents;
import dev.warren.internal.runtime.Hosting;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Applies a framework's calls to the service of a {@link WarrenBuilder}. */
record BuilderHooks(Description service, EngineOptions options) implements FrameworkHooks {

    @Override
    public Participant participant() {
        return service.participant();
    }

    @Override
    public Contract<Object> contract() {
        return service.contract();
    }

    @Override
    public Set<Class<?>> consumed() {
        return Set.copyOf(service.consumed);
    }

    @Override
    public DeclaredEvents declaredEvents() {
        return service.declaredEvents();
    }

    @Override
    public void host(Hosting hosting) {
        service.host(hosting);
    }

    @Override
    public void mayPublish(List<Class<?>> events) {
        for (Class<?> event : events) {
            if (service.published.add(event)) {
                service.inferred.add(event);
            }
        }
    }

    @Override
    public boolean hasSaga(String name) {
        return service.sagas.types.containsKey(name);
    }

    @Override
    public boolean hasBroker() {
        return options.broker != null;
    }

    @Override
    public List<Class<?>> plainJsonEvents() {
        var routes = service.participant().routes();
        return service.events().definitions().stream()
                .filter(it -> routes.hasSource(it.name()) || service.routing.destinations.containsKey(it.type()))
                .filter(it -> !service.codec.isCustom())
                .<Class<?>>map(EventDefinition::type)
                .toList();
    }

    @Override
    public void checkEventClasses() {
        service.check().requireReadableEvents();
    }

    @Override
    public void listeners(List<ListenerDeclaration> listeners, List<ListenerDeclaration> replaced) {
        service.waitsForStart = true;
        new ListenerHandlers(service).addAll(listeners, replaced);
    }

    @Override
    public void codec(CheckedCodec codec) {
        service.codec = codec;
    }

    @Override
    public void frameworkHeaders(Map<String, Class<?>> types, FrameworkHeaders sent) {
        service.routing.typeNames = new TypeNames(Map.copyOf(types));
        service.routing.frameworkHeaders = sent;
    }

    @Override
    public void omitMapperHeader() {
        service.routing.marksMapper = false;
    }

    @Override
    public boolean sendsMapperHeader() {
        return service.routing.marksMapper && !service.routing.destinations.isEmpty() && !service.codec.isDefault();
    }

    @Override
    public void checkTables(Sql.Work<List<String>> problems) {
        options.tableCheck = problems;
    }

    @Override
    public void checkBeforeMigrations(Sql.Work<List<String>> problems) {
        options.upgradeCheck = problems;
    }

    @Override
    public void watchQueues(List<String> queues) {
        service.routing.watchedQueues.addAll(queues);
    }

    @Override
    public void healthDetail(String key, Supplier<Optional<String>> problem) {
        service.healthDetails.put(key, problem);
    }

    @Override
    public void beforeAwaitIdle(Runnable check) {
        service.beforeAwaitIdle = check;
    }
}
