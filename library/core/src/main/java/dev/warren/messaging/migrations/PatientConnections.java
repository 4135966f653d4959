package dev.warren.messaging.migrations;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connections for what may take hours. The service's own are ended after seconds, by the driver or by the server, which may have limits for
 * the role or the database besides.
 */
final class PatientConnections {

    /** By which they are told from others in {@code pg_stat_activity}. */
    static final String NAME = "warren-migrations";

    /** One holds the turn, one migrates, one watches how far it is. */
    private static final int MOST = 3;

    // Only those that this version of the server knows. A client that has vanished is found out within half a minute,
    // as it may hold the lock
    // that others wait for.
    private static final String SETTINGS = """
            select set_config(name, wanted, false)
            from pg_settings join (values
                ('application_name', '%s'),
                ('statement_timeout', '0'),
                ('transaction_timeout', '0'),
                ('lock_timeout', '0'),
                ('idle_in_transaction_session_timeout', '0'),
                ('idle_session_timeout', '0'),
                ('tcp_keepalives_idle', '10'),
                ('tcp_keepalives_interval', '5'),
                ('tcp_keepalives_count', '3'),
                ('tcp_user_timeout', '30000')) as ours (name, wanted) using (name)""".formatted(NAME);

    private PatientConnections() {}

    /** To the same database with the same properties, such as TLS, but for the limits; for the caller to close. */
    static HikariDataSource like(HikariDataSource pool, String username, @Nullable String password) {
        var patient = new HikariDataSource();
        patient.setPoolName("migrations");
        patient.setJdbcUrl(patient(pool));
        patient.setDataSourceProperties(pool.getDataSourceProperties());
        patient.setSchema(pool.getSchema());
        patient.setConnectionInitSql(Stream.of(pool.getConnectionInitSql(), SETTINGS)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(";\n")));
        patient.setUsername(username);
        patient.setPassword(password);
        patient.setMaximumPoolSize(MOST);
        patient.setMinimumIdle(0);
        patient.setConnectionTimeout(pool.getConnectionTimeout());
        patient.setInitializationFailTimeout(-1);
        return patient;
    }

    /** In a URL the last word counts, and it counts more than the properties. */
    private static String patient(HikariDataSource pool) {
        String url = pool.getJdbcUrl();
        String patient = url + (url.contains("?") ? "&" : "?") + "socketTimeout=0&tcpKeepAlive=true";
        boolean hasItsOwnSockets =
                url.contains("socketFactory=") || pool.getDataSourceProperties().containsKey("socketFactory");
        return hasItsOwnSockets ? patient : patient + "&socketFactory=" + WatchedSockets.class.getName();
    }
}
