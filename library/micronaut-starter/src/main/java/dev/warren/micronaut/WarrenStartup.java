package dev.warren.micronaut;

import com.rabbitmq.client.Address;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.amqp.ManagementAddress;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.SagaBeans;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.PublishInterceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.StartupEvent;
import io.micronaut.context.exceptions.NonUniqueBeanException;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.type.Argument;
import io.micronaut.core.version.VersionUtils;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.rabbitmq.annotation.RabbitConnection;
import io.micronaut.rabbitmq.connect.RabbitConnectionFactoryConfig;
import io.opentelemetry.api.OpenTelemetry;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Starts Warren from the application's beans and properties, after its migrations and before its HTTP server. */
@Singleton
final class WarrenStartup implements ApplicationEventListener<StartupEvent>, Ordered {

    private final ApplicationContext context;
    private boolean hasBegun;
    private @Nullable RuntimeException failure;

    WarrenStartup(ApplicationContext context) {
        this.context = context;
    }

    /** The application's startup listeners may publish. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(StartupEvent event) {
        startOnce();
        context.getBean(RabbitListeners.class).start();
    }

    /** Runs on the thread that starts the context. It repeats a failure, which an early caller may have caught. */
    void startOnce() {
        if (!hasBegun) {
            hasBegun = true;
            try {
                start();
            } catch (RuntimeException e) {
                failure = e;
            } catch (LinkageError e) {
                if (!String.valueOf(e.getMessage()).matches("(?s).*io[./]micronaut[./].*")) {
                    throw e;
                }
                failure = new IllegalStateException(
                        ("Warren's starter supports Micronaut 4, and was tried with the core of Micronaut 5.2. This"
                                        + " application has Micronaut %s, and lacks %s. Check the versions of its Micronaut modules")
                                .formatted(VersionUtils.getMicronautVersion(), e.getMessage()),
                        e);
            } finally {
                context.getBean(EarlyCalls.class).startEnded();
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void start() {
        boolean enabled = isEnabled();
        var listening = context.getBean(ListenerMethods.class).beanTypes();
        new UnseenListeners(ApplicationClasses.of(context), listening).refuse();
        var service = describe(enabled, enabled);
        var hooks = service.unwrap(FrameworkHooks.class);
        var rabbit = new RabbitBeans(context, hooks.participant().routes());
        rabbit.refuseSerializers(hooks.plainJsonEvents());
        if (enabled) {
            rabbit.declareTopology();
        }
        context.getBean(Backend.class).start(service);
    }

    /** @param connects whether to set the application's database and broker */
    WarrenBuilder describe(boolean needsName, boolean connects) {
        var service = Warren.service(name(needsName));
        var hooks = service.unwrap(FrameworkHooks.class);
        context.getBean(ListenerMethods.class).addTo(hooks);
        applySettings(service);
        new ApplicationJson(context).applyTo(hooks);
        if (connects) {
            connect(service);
        }
        var backend = context.getBean(Backend.class);
        // A listener may publish, and its first event can arrive before the start has returned.
        service.consumeInterceptor((message, next) -> {
            backend.awaitStart();
            next.proceed();
        });
        new SagaBeans(context::getBeansOfType, backend::awaitStart).addTo(service);
        context.findBean(MeterRegistry.class).ifPresent(service::meterRegistry);
        context.findBean(OpenTelemetry.class).ifPresent(service::tracing);
        context.getBeansOfType(ConsumeInterceptor.class).forEach(service::consumeInterceptor);
        context.getBeansOfType(PublishInterceptor.class).forEach(service::publishInterceptor);
        context.getBeansOfType(WarrenCustomizer.class).forEach(it -> it.customize(service));
        if (connects && !hooks.hasBroker()) {
            throw severalBrokers();
        }
        return service;
    }

    private boolean isEnabled() {
        // The beans' conditions take every value but "false" for true, so a typo would start Warren on a real broker.
        String enabled = context.getProperty(Backend.ENABLED, String.class, "true");
        if (!enabled.equals("true") && !enabled.equals("false")) {
            throw new IllegalStateException("warren.enabled must be true or false but was \"%s\"".formatted(enabled));
        }
        return enabled.equals("true");
    }

    private String name(boolean required) {
        return context.getProperty("micronaut.application.name", String.class)
                .filter(name -> !name.isBlank())
                .or(() -> required ? Optional.empty() : Optional.of("application"))
                .orElseThrow(() -> new IllegalStateException("micronaut.application.name must be set, because "
                        + "Warren names the application's queue after it. Use the same name in all instances"));
    }

    private void applySettings(WarrenBuilder service) {
        EngineSettings.GROUPS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .filter(setting -> context.containsProperty(setting.name()))
                .forEach(setting -> service.set(setting.name(), valueOf(setting)));
    }

    /** Micronaut reports a value that it cannot convert as absent, which would select the default. */
    private Object valueOf(Settings.Known setting) {
        // Warren parses the management URIs itself, so that no error shows their passwords.
        Argument<?> type = setting.name().equals(ManagementAddress.SETTING)
                ? Argument.listOf(String.class)
                : Argument.of(setting.type());
        return context.getProperty(setting.name(), type)
                .orElseThrow(() -> new IllegalStateException("%s must be of type %s but was %s"
                        .formatted(
                                setting.name(),
                                type.getSimpleName(),
                                context.getProperty(setting.name(), String.class, ""))));
    }

    private void connect(WarrenBuilder service) {
        DataSource database = context.findBean(DataSource.class)
                .orElseThrow(() -> new IllegalStateException("Warren needs a PostgreSQL data source. Add a connection "
                        + "pool such as micronaut-jdbc-hikari, and set datasources.default.url"));
        // Micronaut's wrapper has no connection outside a transaction, and Warren turns off the factory's recovery.
        service.database(DelegatingDataSource.unwrapDataSource(database));
        broker().ifPresent(it -> service.broker(
                it.clone(), it.getAddresses().orElseGet(() -> List.of(new Address(it.getHost(), it.getPort())))));
    }

    private Optional<RabbitConnectionFactoryConfig> broker() {
        try {
            return Optional.of(context.getBean(RabbitConnectionFactoryConfig.class));
        } catch (NonUniqueBeanException several) {
            return context.findBean(
                    RabbitConnectionFactoryConfig.class, Qualifiers.byName(RabbitConnection.DEFAULT_CONNECTION));
        }
    }

    private IllegalStateException severalBrokers() {
        var names = context.getBeansOfType(RabbitConnectionFactoryConfig.class).stream()
                .map(RabbitConnectionFactoryConfig::getName)
                .sorted()
                .toList();
        return new IllegalStateException("""
                Warren uses one broker, but rabbitmq.servers has %s. Configure Warren's broker as \
                rabbitmq.servers.default, or pass its URI to broker(…) in a WarrenCustomizer""".formatted(names));
    }
}
