package dev.warren.edge.logging;

import ch.qos.logback.classic.LoggerContext;
import dev.warren.Warren;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.runtime.server.event.ServerStartupEvent;
import org.slf4j.LoggerFactory;

/**
 * Adds the service's name, and the instance's id once it is known, to every JSON log line. It has no effect unless
 * Logback writes the log.
 */
@Context
final class LogIdentity implements ApplicationEventListener<ServerStartupEvent> {

    private final BeanProvider<Warren> warren;

    LogIdentity(BeanProvider<Warren> warren, @Value("${micronaut.application.name:service}") String service) {
        this.warren = warren;
        tell("service", service);
    }

    @Override
    public void onApplicationEvent(ServerStartupEvent event) {
        warren.find(null)
                .map(Warren::registry)
                .ifPresent(registry -> tell("instance", registry.id().toString()));
    }

    private static void tell(String name, String value) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            log.putProperty(name, value);
        }
    }

    /**
     * Log output, under {@code edge.log}.
     *
     * @param format {@code text}, or {@code json} for one JSON object per line. Set it with the environment variable,
     *     because logging starts before configuration files are read.
     */
    @ConfigurationProperties("edge.log")
    record LogSettings(@Bindable(defaultValue = "text") Format format) {

        enum Format {
            TEXT,
            JSON
        }
    }
}
