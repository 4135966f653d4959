package dev.warren.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.jdbc.MessagingConfiguration;
import io.micronaut.configuration.jdbc.hikari.DatasourceConfiguration;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.netty.channel.EventLoopGroupConfiguration;
import io.micronaut.http.server.netty.configuration.NettyHttpServerConfiguration;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.runtime.graceful.GracefulShutdownConfiguration;
import io.micronaut.scheduling.executor.ExecutorConfiguration;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A misspelt key would be passed over in silence, so the defaults are looked for where they take effect. */
class EdgeDefaultsTest {

    private static final String URL = "jdbc:postgresql://127.0.0.1:1/nowhere";

    @Test
    void the_defaults_take_effect() {
        try (ApplicationContext context = ApplicationContext.run()) {
            NettyHttpServerConfiguration server = context.getBean(NettyHttpServerConfiguration.class);
            assertThat(server.getHost()).contains("127.0.0.1");
            assertThat(server.getMaxRequestSize()).isEqualTo(65_536);
            assertThat(server.getMaxRequestBufferSize()).isEqualTo(65_536);
            assertThat(server.getMaxHeaderSize()).isEqualTo(2 * 8192);
            assertThat(server.getMaxInitialLineLength()).isEqualTo(4_096);
            assertThat(server.getParent().getNumThreads()).isEqualTo(1);

            GracefulShutdownConfiguration shutdown = context.getBean(GracefulShutdownConfiguration.class);
            assertThat(shutdown.isEnabled()).isTrue();
            assertThat(shutdown.getGracePeriod()).isEqualTo(Duration.ofSeconds(15));

            assertThat(context.getBean(EventLoopGroupConfiguration.class, Qualifiers.byName("default"))
                            .getThreadCoreRatio())
                    .isEqualTo(1.0);
            assertThat(context.getBean(ExecutorConfiguration.class, Qualifiers.byName("scheduled"))
                            .getCorePoolSize())
                    .isEqualTo(2);
        }
    }

    @Test
    void what_a_service_says_itself_wins() {
        try (ApplicationContext context = ApplicationContext.run(Map.of("micronaut.server.max-request-size", "1MB"))) {
            assertThat(context.getBean(NettyHttpServerConfiguration.class).getMaxRequestSize())
                    .isEqualTo(1_048_576);
            // From application.yml.
            assertThat(context.getRequiredProperty("info.name", String.class)).isEqualTo("edge-test");
            assertThat(context.getRequiredProperty("micronaut.server.netty.max-chunk-size", Integer.class))
                    .isEqualTo(4_096);
        }
    }

    @Test
    void a_service_starts_without_its_database_and_never_waits_long_for_it() {
        try (ApplicationContext context = ApplicationContext.run(Map.of("datasources.default.url", URL))) {
            DatasourceConfiguration database = context.getBean(DatasourceConfiguration.class);

            assertThat(database.getInitializationFailTimeout()).isEqualTo(-1);
            assertThat(database.getMaximumPoolSize()).isEqualTo(8);
            assertThat(database.getMinimumIdle()).isEqualTo(2);
            assertThat(database.getConnectionTimeout()).isEqualTo(2_000);
            // PgBouncer refuses startup options, so the time-outs are set on each new connection.
            assertThat(database.getDataSourceProperties()).doesNotContainKey("options");
            assertThat(database.getDataSource()).isInstanceOf(ServiceConnections.class);
            // An answer that never comes is given up after the server would have given up itself.
            assertThat(database.getDataSourceProperties().getProperty("socketTimeout"))
                    .isEqualTo("35");
        }
    }

    @Test
    void only_a_secured_service_insists_on_a_role_that_makes_no_tables() {
        assertThat(isOwnerAskedFor(Map.of())).isFalse();
        assertThat(isOwnerAskedFor(Map.of(
                        "micronaut.security.enabled",
                        true,
                        "edge.security.secret",
                        "only-for-this-test-and-longer-than-32-bytes")))
                .isTrue();
    }

    private static boolean isOwnerAskedFor(Map<String, Object> settings) {
        try (ApplicationContext context = ApplicationContext.run(settings)) {
            return context.getBean(MessagingConfiguration.class).migrations().byOwnerOnly();
        }
    }

    @Test
    void what_the_service_says_wins() {
        try (ApplicationContext context = ApplicationContext.run(Map.of(
                "datasources.default.url", URL,
                "datasources.default.maximum-pool-size", 3,
                "datasources.default.connection-timeout", 250,
                "datasources.default.initialization-fail-timeout", -2,
                "datasources.default.data-source-properties.options", "-c statement_timeout=1s"))) {
            DatasourceConfiguration database = context.getBean(DatasourceConfiguration.class);

            assertThat(database.getInitializationFailTimeout()).isEqualTo(-2);
            assertThat(database.getMaximumPoolSize()).isEqualTo(3);
            assertThat(database.getConnectionTimeout()).isEqualTo(250);
            assertThat(database.getDataSourceProperties().getProperty("options"))
                    .isEqualTo("-c statement_timeout=1s");
        }
    }
}
