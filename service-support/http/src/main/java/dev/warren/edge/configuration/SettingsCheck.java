package dev.warren.edge.configuration;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.support.Settings;
import dev.warren.internal.support.Settings.Bounds;
import io.micronaut.configuration.jdbc.hikari.DatasourceConfiguration;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.env.Environment;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.type.Argument;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.BeanDefinitionReference;
import io.micronaut.rabbitmq.connect.RabbitConnectionFactoryConfig;
import io.micronaut.runtime.Micronaut;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Checks all settings before any other bean is created, and reports every fault in one {@link WrongSettingsException}.
 */
@Context
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SettingsCheck {

    private static final Logger LOG = (Logger) LoggerFactory.getLogger(SettingsCheck.class);

    /** The configuration classes of other libraries are not checked for unknown names. */
    private static final String OURS = "dev.warren.";

    /** Created here, so that their faults are reported with the others. */
    private static final List<Class<?>> OF_THE_FRAMEWORK =
            List.of(HttpServerConfiguration.class, RabbitConnectionFactoryConfig.class, DatasourceConfiguration.class);

    /** Micronaut takes any other text than true for false, even {@code "true "}. */
    private static final List<String> SWITCHES = List.of("micronaut.security.enabled", "micronaut.server.ssl.enabled");

    /** Micronaut's message about one of its own settings. */
    private static final Pattern UNREADABLE = Pattern.compile(
            "Error resolving property value \\[([^]]+)]\\. Unable to convert value \\[(.*?)] to target type \\[([^]]+)]");

    private final ApplicationContext context;
    private final Environment environment;
    private final Map<String, Bounds> bounds = new LinkedHashMap<>();
    private final Set<String> faults = new LinkedHashSet<>();

    SettingsCheck(ApplicationContext context, Settings.Source source) {
        this.context = context;
        this.environment = context.getEnvironment();
        List<BeanDefinition<?>> records = ours(BeanDefinitionReference::isConfigurationProperties);
        List<KnownSetting> settings = Stream.concat(
                        EngineSettings.GROUPS.stream().flatMap(SettingsCheck::settingsOf),
                        records.stream().flatMap(SettingsCheck::settingsOf))
                .toList();
        List<KnownSetting> unreadable =
                settings.stream().filter(it -> it.isUnreadable(environment)).toList();
        List<BeanDefinition<?>> rules = ours(it -> it.getAnnotationMetadata().hasAnnotation(SettingsRule.class));
        for (Bounds checked : Settings.collectChecks(() -> {
            // Beans can inject them, like the service's own settings.
            EngineSettings.GROUPS.forEach(
                    it -> collectFault(() -> context.registerSingleton(Settings.read(it, source))));
            Stream.concat(records.stream(), rules.stream())
                    .filter(it -> it.isEnabled(context))
                    .forEach(it -> collectFault(() -> context.getBean(it)));
            OF_THE_FRAMEWORK.forEach(it -> collectFault(() -> context.getBeansOfType(it)));
        })) {
            bounds.put(checked.key(), checked);
        }
        SWITCHES.forEach(this::requireBoolean);
        unreadable.forEach(it -> refuse(it.refusal(environment, bounds.get(it.name()))));
        bounds.values().stream()
                .map(Bounds::refusal)
                .filter(it -> !it.isEmpty())
                .forEach(this::refuse);
        var names = new UnknownSettings(settings);
        environment.getPropertySources().stream().flatMap(names::unknown).forEach(faults::add);
        if (!faults.isEmpty()) {
            throw refused();
        }
        settings.stream()
                .filter(it -> it.isPassedOver(environment))
                .forEach(it -> LOG.warn(
                        "{} is ignored because it is empty or holds a Kubernetes"
                                + " service link; the default ({}) applies",
                        written(it.name()),
                        it.defaultValue().isEmpty() ? "none" : it.defaultValue()));
    }

    private List<BeanDefinition<?>> ours(Predicate<BeanDefinitionReference<?>> which) {
        return context.getBeanDefinitionReferences().stream()
                .filter(it -> it.getBeanDefinitionName().startsWith(OURS))
                .filter(which)
                .<BeanDefinition<?>>map(it -> it.load(context))
                .toList();
    }

    private static Stream<KnownSetting> settingsOf(Class<? extends Record> group) {
        return Settings.of(group).stream().map(it -> new KnownSetting(it.name(), Argument.of(it.type()), it.usual()));
    }

    private static Stream<KnownSetting> settingsOf(BeanDefinition<?> made) {
        return Stream.of(made.getConstructor().getArguments())
                .flatMap(it -> it
                        .getAnnotationMetadata()
                        .stringValue(Property.class, "name")
                        .map(name -> new KnownSetting(name, it, defaultValue(it)))
                        .stream());
    }

    private static String defaultValue(Argument<?> setting) {
        return setting.getAnnotationMetadata()
                .stringValue(Bindable.class, "defaultValue")
                .orElse("");
    }

    private void requireBoolean(String name) {
        String value = environment.getProperty(name, String.class).orElse("");
        if (!value.matches("(?i)true|false|")) {
            refuse("%s must be true or false but was \"%s\"".formatted(name, value));
        }
    }

    private void collectFault(Runnable creation) {
        try {
            creation.run();
        } catch (RuntimeException refused) {
            refuse(refusal(refused).orElseThrow(() -> refused));
        }
    }

    /** What is wrong with a setting, found in the exceptions around it; empty if something else went wrong. */
    private static Optional<String> refusal(Throwable thrown) {
        return Failures.causes(thrown).stream()
                .flatMap(it -> sentence(it).stream())
                .reduce((outer, inner) -> inner);
    }

    private static Optional<String> sentence(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        Matcher unreadable = UNREADABLE.matcher(message);
        if (unreadable.find()) {
            return Optional.of("%s must be of type %s but was %s"
                    .formatted(
                            unreadable.group(1),
                            unreadable.group(3),
                            KnownSetting.shown(unreadable.group(1), unreadable.group(2))));
        }
        boolean isRefusal = thrown.getClass() == ConfigurationException.class
                || thrown.getClass() == IllegalArgumentException.class;
        return isRefusal ? Optional.of(message) : Optional.empty();
    }

    /** @param sentence starts with the name of a setting, and is prefixed with the spelling that the user wrote */
    private void refuse(String sentence) {
        String name = sentence.substring(0, Math.max(0, sentence.indexOf(' ')));
        String written = written(name);
        faults.add(written.equals(name) ? sentence : written + ": " + sentence);
    }

    private String written(String name) {
        return SettingNames.by(environment, name).orElse(name);
    }

    private WrongSettingsException refused() {
        var refused = new WrongSettingsException(List.copyOf(faults));
        // Micronaut would log it again, with a stack trace.
        ((Logger) LoggerFactory.getLogger(Micronaut.class)).setLevel(Level.OFF);
        if (LOG.getLoggerContext()
                .getLogger(Logger.ROOT_LOGGER_NAME)
                .iteratorForAppenders()
                .hasNext()) {
            String.valueOf(refused.getMessage()).lines().forEach(LOG::error);
        } else {
            System.err.println(refused.getMessage());
        }
        return refused;
    }
}
