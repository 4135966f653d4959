package dev.warren.edge;

import dev.warren.edge.configuration.SettingsRule;
import io.micronaut.configuration.jdbc.hikari.DatasourceConfiguration;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.rabbitmq.connect.RabbitConnectionFactoryConfig;
import java.util.List;
import java.util.regex.Pattern;

/** Has the settings of server, broker and database read with our own, so that all that is wrong is said at once. */
final class SettingsOfOthers {

    private SettingsOfOthers() {}

    @SettingsRule
    static final class Server {
        Server(HttpServerConfiguration server) {}
    }

    @SettingsRule
    static final class Broker {
        Broker(RabbitConnectionFactoryConfig broker) {}
    }

    @SettingsRule
    static final class Databases {
        Databases(List<DatasourceConfiguration> databases) {}
    }

    /** Micronaut takes {@code "true "} for false. */
    @SettingsRule
    static final class Switches {

        private static final Pattern SWITCH = Pattern.compile("(?i)true|false|");

        Switches(
                @Value("${micronaut.security.enabled:false}") String isSecured,
                @Value("${micronaut.server.ssl.enabled:false}") String isEncrypted) {
            check("micronaut.security.enabled", isSecured);
            check("micronaut.server.ssl.enabled", isEncrypted);
        }

        private static void check(String name, String value) {
            if (!SWITCH.matcher(value).matches()) {
                throw new ConfigurationException("%s must be true or false but was \"%s\"".formatted(name, value));
            }
        }
    }
}
