package dev.warren.spring;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.amqp.ManagementAddress;
import dev.warren.internal.codec.EventSources;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.SagaBeans;
import dev.warren.internal.support.Routes;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.PublishInterceptor;
import io.opentelemetry.api.OpenTelemetry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionOperations;

/** Derives a service from the application's beans, events and properties. */
record Application(ConfigurableListableBeanFactory beans, Environment environment, TransactionOperations transactions) {

    /**
     * Returns a builder that lacks only the database and the broker.
     *
     * @param defaultName used if {@code spring.application.name} is not set; empty if that is an error
     * @param awaitStart runs before each effect of a saga
     * @param transaction returns how each listener's transaction runs
     */
    WarrenBuilder describe(
            String defaultName, Runnable awaitStart, Function<ListenerMethod, ListenerTransaction> transaction) {
        var builder = Warren.service(name(defaultName));
        var properties = Binder.get(environment);
        var hooks = builder.unwrap(FrameworkHooks.class);
        hooks.listeners(listeners(transaction), List.of());
        List<ListenerMethod> methods = ListenerMethod.findAll(beans);
        if (methods.stream().anyMatch(ListenerMethod::hasQueues)) {
            QueueListenerChecks.checkContainerFactories(beans);
        }
        hooks.watchQueues(new QueueBeans(beans).needingConsumers());
        beans.getBeanProvider(DeclarableBeans.class)
                .ifUnique(it -> hooks.healthDetail("declarations", it.refused::problem));
        new SagaBeans(beans::getBeanProvider, awaitStart).addTo(builder);
        Set<Class<?>> consumed = hooks.consumed();
        Class<?>[] published = new DeclaredEvents(beans, environment).published(consumed);
        hooks.mayPublish(List.of(published));
        beans.getBean(DomainEventsConfiguration.BEAN, DomainEvents.class).requireChoice(List.of(published));
        all(ConsumeInterceptor.class).forEach(builder::consumeInterceptor);
        all(PublishInterceptor.class).forEach(builder::publishInterceptor);
        var json = properties.bind("warren.json", ApplicationJson.class).orElse(null);
        ApplicationJson.apply(json, hooks, beans);
        if (json == ApplicationJson.APPLICATION) {
            Stream.of(published).filter(EventSources::hasIncidentalSource).forEach(Application::refuseSource);
        }
        beans.getBeanProvider(OpenTelemetry.class).ifUnique(builder::tracing);
        EngineSettings.GROUPS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .forEach(setting -> properties
                        .bind(setting.name(), bindable(setting))
                        .ifBound(value -> builder.set(setting.name(), value)));
        all(WarrenCustomizer.class).forEach(it -> it.customize(builder));
        Routes routes = hooks.participant().routes();
        boolean hasExchange = routes.publications().values().stream().anyMatch(it -> it.destination() != null);
        if (json == ApplicationJson.FORMAT_8) {
            hooks.omitMapperHeader();
        } else {
            hooks.frameworkHeaders(
                    routes.sources().isEmpty() ? Map.of() : typeNames(consumed),
                    hasExchange && json != ApplicationJson.DEFAULT
                            ? TemplateHeaders.find(beans)
                            : FrameworkHeaders.NONE);
        }
        new MovedListenerChecks(methods, routes, properties).check(new QueueBeans(beans).withSingleActiveConsumer());
        return builder;
    }

    private Map<String, Class<?>> typeNames(Set<Class<?>> consumed) {
        var names = new HashMap<>(new DeclaredEvents(beans, environment).byName(consumed));
        ApplicationConverter.find(beans).ifPresent(it -> names.putAll(it.typeIds()));
        return names;
    }

    private static void refuseSource(Class<?> event) {
        throw new IllegalStateException("""
                With warren.json=application, %s would be sent with all properties of its source. Override getSource() \
                with a method that returns only what may be sent, or make the event a record""".formatted(event.getName()));
    }

    /** Warren parses the management URIs itself, because Spring's errors would show their passwords. */
    private static Bindable<?> bindable(Settings.Known setting) {
        return setting.name().equals(ManagementAddress.SETTING)
                ? Bindable.listOf(String.class)
                : Bindable.of(ResolvableType.forType(setting.type()));
    }

    private String name(String defaultName) {
        String name = environment.getProperty("spring.application.name", "");
        if (name.isBlank() && defaultName.isEmpty()) {
            throw new IllegalStateException(
                    "spring.application.name must be set, because Warren names the application's queue "
                            + "after it. Use the same name in all instances");
        }
        return name.isBlank() ? defaultName : name;
    }

    /** Like the other form, for a service that is not started. */
    WarrenBuilder describe(String defaultName) {
        return describe(defaultName, () -> {}, Application::notStarted);
    }

    List<ListenerDeclaration> listeners() {
        return listeners(Application::notStarted);
    }

    private List<ListenerDeclaration> listeners(Function<ListenerMethod, ListenerTransaction> transaction) {
        return ListenerMethod.findAll(beans).stream()
                .map(it -> it.listener(transaction))
                .toList();
    }

    private static ListenerTransaction notStarted(ListenerMethod listener) {
        return ListenerTransaction.usual(() -> {});
    }

    /** Returns the beans of a type in their {@code @Order}. */
    <T> List<T> all(Class<T> type) {
        return beans.getBeanProvider(type).orderedStream().toList();
    }
}
