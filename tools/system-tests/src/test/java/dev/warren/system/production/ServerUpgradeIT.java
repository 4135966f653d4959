package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

@NeedsNoSystem
@Tag("slow")
class ServerUpgradeIT {

    private final PGSimpleDataSource orders = new PGSimpleDataSource();

    @TempDir
    private Path folder;

    @Test
    void a_server_with_earlier_orders_needs_the_setting_in_its_file() throws SQLException {
        TestDatabase database = TestDatabase.fresh();
        orders.setURL(database.jdbcUrl());
        orders.setUser(database.owner());
        orders.setPassword(database.password());
        Sql.transact(orders, it -> Sql.update(it, "create table orders as select gen_random_uuid() as id"));

        assertThatThrownBy(() -> check("#ORDERS_BACKEND_ONLY=true\nuser-service.ORDERS_BACKEND_ONLY=true"))
                .hasMessageContainingAll("UPGRADE_REFUSED", "production/settings.conf", "ORDERS_BACKEND_ONLY=false");
        assertThatCode(() -> check("ORDERS_BACKEND_ONLY=false")).doesNotThrowAnyException();
        assertThatCode(() -> check("order-service.ORDERS_BACKEND_ONLY=true")).doesNotThrowAnyException();

        orders.setDatabaseName("not_created_yet");
        assertThatCode(() -> check("")).doesNotThrowAnyException();
    }

    private void check(String settings) throws IOException {
        ServerUpgrade.requireSettings(SettingsFile.read(Files.writeString(folder.resolve("conf"), settings)), orders);
    }
}
