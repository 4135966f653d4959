package dev.warren.spring.console;

import dev.warren.console.ConsoleServer;
import dev.warren.console.internal.Console;
import dev.warren.console.internal.SpanSource;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.console.ConsoleProperties.Enabled;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Serves the console in the application's server if {@code warren.console.enabled} is true, and only on its own port if
 * it is local. If it is true or not set, Actuator can expose the console too.
 */
@AutoConfiguration(afterName = "dev.warren.spring.WarrenAutoConfiguration")
@ConditionalOnClass(Console.class)
@ConditionalOnBean(WarrenTemplate.class)
@ConditionalOnProperty(name = "warren.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ConsoleProperties.class)
class ConsoleAutoConfiguration {

    private static final String ENABLED = "warren.console.enabled";
    private static final String SPANS = "warren.console.spans";
    private static final int DEFAULT_PORT = 8000;

    /** Builds the console's index before the first request needs it. */
    @Bean
    ApplicationListener<ApplicationStartedEvent> warrenConsoleStartup(
            ConsoleProperties properties, WarrenTemplate template, ObjectProvider<ConsoleServer> server) {
        return event -> {
            if (server.stream().findAny().isPresent() || properties.enabled() == Enabled.TRUE) {
                Console.prepare(template.warren());
            }
        };
    }

    @Bean
    @ConditionalOnProperty(name = SPANS, havingValue = "true")
    SpanSource warrenConsoleSpans() {
        return SpanSource.recent();
    }

    @Bean
    @ConditionalOnProperty(name = SPANS, havingValue = "true")
    WarrenCustomizer warrenConsoleTracing(SpanSource spans, ObjectProvider<OpenTelemetry> telemetry) {
        return service -> spans.record(service, telemetry.stream().findAny().isPresent());
    }

    @Bean
    @Conditional(NeedsOwnServer.class)
    ConsoleServer warrenConsoleServer(
            ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans)
            throws IOException {
        Integer port = properties.port();
        return new ConsoleServer(
                properties.console(template, spans).localHandler(), port == null ? DEFAULT_PORT : port);
    }

    static class NeedsOwnServer implements Condition {

        /** Nested configuration classes are processed first, so this condition sees the servlet. */
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata bean) {
            Environment environment = context.getEnvironment();
            boolean hasPort =
                    !environment.getProperty("warren.console.port", "").isEmpty();
            boolean hasServlet = context.getRegistry().containsBeanDefinition("warrenConsoleServlet");
            String enabled = environment.getProperty(ENABLED);
            return "local".equalsIgnoreCase(enabled) || ("true".equalsIgnoreCase(enabled) && (hasPort || !hasServlet));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnProperty(name = ENABLED, havingValue = "true")
    static class InApplicationServer {

        @Bean
        ServletRegistrationBean<ConsoleServlet> warrenConsoleServlet(
                ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans) {
            return new ServletRegistrationBean<>(
                    new ConsoleServlet(properties.console(template, spans)),
                    Console.checkedPath(properties.path()) + "/*");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    @ConditionalOnProperty(name = ENABLED, havingValue = "true", matchIfMissing = true)
    static class InActuator {

        @Bean
        @ConditionalOnAvailableEndpoint
        WarrenEndpoint warrenEndpoint(
                ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans) {
            return new WarrenEndpoint(properties.console(template, spans));
        }
    }
}
