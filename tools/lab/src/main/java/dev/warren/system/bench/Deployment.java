package dev.warren.system.bench;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A broker, a database and the commands of the services, as the launcher of one build sets them up. The methods use only
 * JDK types, because {@link Build} loads the implementation with the classes of that build. For the same reason,
 * a change of this interface breaks the comparison with earlier releases.
 */
public interface Deployment {

    /** Starts the broker and the database on free ports. Blocks until they have the definitions and the databases. */
    void start();

    /** Applies settings that PostgreSQL reads only at startup. */
    void restartDatabase();

    /** Returns a superuser's connection to the database of a service, for the caller to close. */
    Connection connect(String service) throws SQLException;

    /**
     * Returns the command and the environment of a service.
     *
     * @param databaseUrl a JDBC URL with {@code %s} in place of the name of the database
     */
    ProcessBuilder service(String name, String databaseUrl);

    Servers servers();

    /** Stops the broker and the database if they run. */
    void stop();

    /** @param management the broker's management API, for which {@code user} and {@code password} are valid */
    record Servers(
            long brokerPid,
            int brokerPort,
            URI management,
            String user,
            String password,
            long databasePid,
            int databasePort) {}
}
