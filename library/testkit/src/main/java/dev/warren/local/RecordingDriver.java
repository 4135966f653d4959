package dev.warren.local;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/** PostgreSQL's driver, recording each statement that is prepared. Name it as a pool's driver class. Thread-safe. */
public final class RecordingDriver extends Driver {

    private record Prepared(String url, String sql) {}

    private static final Queue<Prepared> PREPARED = new ConcurrentLinkedQueue<>();

    /** Returns how many statements that begin with the text were prepared on the database. */
    public static long count(TestDatabase database, String start) {
        return PREPARED.stream()
                .filter(it -> it.url().equals(database.jdbcUrl()) && it.sql().startsWith(start))
                .count();
    }

    @Override
    public @Nullable Connection connect(String url, Properties settings) throws SQLException {
        Connection connection = super.connect(url, settings);
        if (connection == null) {
            return null;
        }
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        PREPARED.add(new Prepared(url, (String) arguments[0]));
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
