package dev.warren;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.connections.Forwarding;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@WithBrokerAndDatabase
class OtherDatabaseIT {

    @Event("kiosk.opened.v1")
    record Opened(String kiosk) {}

    @Test
    @Timeout(120)
    void a_database_that_is_not_postgresql_is_refused_by_name_without_waiting(TestVhost vhost) {
        var metaData = fake(DatabaseMetaData.class, "getDatabaseProductName", "MariaDB");
        var database = fake(DataSource.class, "getConnection", fake(Connection.class, "getMetaData", metaData));

        assertThatThrownBy(() -> Warren.service("kiosk")
                        .database(database)
                        .broker(vhost.amqpUri().toString())
                        .publishes(Opened.class)
                        .startupTimeout(Duration.ofDays(1))
                        .start())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("NOT_POSTGRESQL: the database must be PostgreSQL but was MariaDB");
    }

    private static <T> T fake(Class<T> type, String method, Object result) {
        return Forwarding.to(
                result,
                type,
                call -> call.name().equals(method)
                        ? result
                        : call.method().getReturnType() == boolean.class ? true : null);
    }
}
