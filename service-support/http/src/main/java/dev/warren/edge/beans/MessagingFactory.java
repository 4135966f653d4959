package dev.warren.edge.beans;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import com.fasterxml.uuid.UUIDClock;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.env.Environment;
import io.micronaut.core.type.Argument;
import io.opentelemetry.api.OpenTelemetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Provides the service's {@link Warren}, and its settings, clock, ids and tracing. */
@Factory
final class MessagingFactory {

    /** The service's main class provides the {@link Saga}. */
    @Context
    @Requires(beans = Saga.class)
    @Bean(preDestroy = "close")
    Warren warren(Saga<?, ?> service) {
        return service.warren();
    }

    @Singleton
    Settings.Source settings(Environment environment) {
        return (name, type) -> environment.getProperty(name, Argument.of(type)).orElse(null);
    }

    /**
     * The time of the service's database, once there is one.
     *
     * @param offset how wrong a test wants this process's own clock, such as PT30S or -PT5S; also given as a system property
     */
    @Singleton
    DatabaseClock clock(@Value("${warren.clock-offset:PT0S}") String offset) {
        return new DatabaseClock(Clock.offset(Clock.systemUTC(), Duration.parse(offset)));
    }

    /** Ids of what people list: these are in the order of their ids, whichever instance gave them. */
    @Singleton
    NoArgGenerator ids(Clock clock) {
        return Generators.timeBasedEpochGenerator(null, new UUIDClock() {
            @Override
            public long currentTimeMillis() {
                return clock.millis();
            }
        });
    }

    /** @param telemetry null if spans are not recorded */
    @Singleton
    Tracing tracing(@Nullable OpenTelemetry telemetry) {
        return telemetry == null ? Tracing.none() : new Tracing(telemetry);
    }
}
