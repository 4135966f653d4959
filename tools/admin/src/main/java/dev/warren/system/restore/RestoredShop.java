package dev.warren.system.restore;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.management.ManagementApi;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * The servers of a shop whose services are stopped.
 *
 * @param broker connects as the administrator
 * @param databases by the name of the service
 * @param listeners the file of the saved listeners, which need not exist
 */
public record RestoredShop(
        ManagementApi admin, ConnectionFactory broker, Map<String, Database> databases, Optional<Path> listeners) {

    /** Connects as the owner of the tables, or as a superuser. */
    public interface Database {
        Connection connect() throws SQLException;
    }
}
