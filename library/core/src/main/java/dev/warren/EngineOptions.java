package dev.warren;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.ManagementAddress;
import dev.warren.internal.amqp.Tls;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.runtime.EngineSettings;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The database, broker and settings that a {@link WarrenBuilder} collects. */
final class EngineOptions {
    private final Description service;
    private final Map<String, Object> settings = new HashMap<>();

    @Nullable
    DataSource database;

    @Nullable
    Transactions transactions;

    @Nullable
    ConnectionFactory broker;

    List<Address> nodes = List.of();

    /** Null for Micrometer's global registry. */
    @Nullable
    MeterRegistry meters;

    Tracing tracing = Tracing.none();
    Sql.Work<List<String>> tableCheck = transaction -> List.of();

    Sql.@Nullable Work<List<String>> upgradeCheck;

    EngineOptions(Description service) {
        this.service = service;
    }

    /** Loading the global registry starts the logging, which a command that only describes a service does not need. */
    MeterRegistry meters() {
        return meters == null ? Metrics.globalRegistry : meters;
    }

    static ConnectionFactory connectionFactory(String uri) {
        var factory = new ConnectionFactory();
        try {
            if (!uri.matches("amqps?://.*")) {
                throw new IllegalArgumentException("it does not begin with amqp:// or amqps://");
            }
            Tls.setUri(factory, uri);
        } catch (URISyntaxException | GeneralSecurityException | IllegalArgumentException e) {
            // It may hold a password, which must not be logged.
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

    <R extends Record> R read(Class<R> group) {
        return Settings.read(group, source());
    }

    /** Returns the data source for Warren's own statements. */
    DataSource tables() {
        return new Schema(read(MessagingConfiguration.class).schema()).on(given(database, "database"));
    }

    Settings.Source source() {
        var hosting = service.hosting;
        Settings.Source defaults =
                hosting == null ? (setting, type) -> EngineSettings.BUILDER_DEFAULTS.get(setting) : hosting.settings();
        return (setting, type) -> settings.containsKey(setting) ? settings.get(setting) : defaults.find(setting, type);
    }

    private static Type rawOf(Type type) {
        return type instanceof ParameterizedType generic ? generic.getRawType() : type;
    }

    <T> T given(@Nullable T part, String method) {
        if (part == null) {
            throw new IllegalArgumentException(
                    "%s has no %s. Call .%s(…) before .start()".formatted(service.name, method, method));
        }
        return part;
    }
}
