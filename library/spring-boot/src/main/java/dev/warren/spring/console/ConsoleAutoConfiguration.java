package dev.warren.spring.console;

import dev.warren.console.ConsoleServer;
import dev.warren.console.SpanSource;
import dev.warren.console.WarrenConsole;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenTemplate;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Mounts the console if {@code warren.console.enabled} is true, and its endpoint if Actuator exposes it. */
@AutoConfiguration(afterName = "dev.warren.spring.WarrenAutoConfiguration")
@ConditionalOnClass(WarrenConsole.class)
@ConditionalOnBean(WarrenTemplate.class)
@ConditionalOnProperty(name = "warren.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ConsoleProperties.class)
class ConsoleAutoConfiguration {

    private static final String ENABLED = "warren.console.enabled";
    private static final String SPANS = "warren.console.spans";
    private static final int DEFAULT_PORT = 8000;

    /** Builds the console's index before the first request needs it. */
    @Bean
    @ConditionalOnProperty(name = ENABLED, havingValue = "true")
    ApplicationListener<ApplicationStartedEvent> warrenConsoleStartup(WarrenTemplate template) {
        return event -> template.warren().operations();
    }

    @Bean
    @ConditionalOnProperty(name = SPANS, havingValue = "true")
    SpanSource warrenConsoleSpans(Environment environment) {
        return WarrenConsole.recentSpans(environment::getProperty);
    }

    @Bean
    @ConditionalOnProperty(name = SPANS, havingValue = "true")
    WarrenCustomizer warrenConsoleTracing(SpanSource spans, ObjectProvider<OpenTelemetry> telemetry) {
        return service -> spans.record(service, telemetry.stream().findAny().isPresent());
    }

    /** Nested classes are processed first, so this condition sees the servlet. */
    @Bean
    @ConditionalOnProperty(name = ENABLED, havingValue = "true")
    @ConditionalOnMissingBean(name = "warrenConsoleServlet")
    ConsoleServer warrenConsoleServer(
            ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans)
            throws IOException {
        Integer port = properties.port();
        return properties.console(template, spans).listen(port == null ? DEFAULT_PORT : port);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnProperty(name = ENABLED, havingValue = "true")
    static class InApplicationServer {

        /** The condition matches only if no port is set. */
        @Bean
        @ConditionalOnProperty(name = "warren.console.port", havingValue = "none", matchIfMissing = true)
        ServletRegistrationBean<ConsoleServlet> warrenConsoleServlet(
                ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans) {
            return new ServletRegistrationBean<>(
                    new ConsoleServlet(properties.console(template, spans)),
                    WarrenConsole.checkedPath(properties.path()) + "/*");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class InActuator {

        @Bean
        @ConditionalOnAvailableEndpoint
        WarrenEndpoint warrenEndpoint(
                ConsoleProperties properties, WarrenTemplate template, ObjectProvider<SpanSource> spans) {
            return new WarrenEndpoint(properties.console(template, spans));
        }
    }
}
