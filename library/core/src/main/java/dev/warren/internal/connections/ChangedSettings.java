package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The original values of a connection's settings. Each is read just before its first change, because that can take a round trip. */
final class ChangedSettings {
    private static final String SCHEMA = "setSchema";

    private interface Restore {
        void run() throws SQLException;
    }

    private final Connection connection;
    private final Map<String, Restore> bySetter = new HashMap<>();
    private boolean schemaDiffers;

    ChangedSettings(Connection connection) {
        this.connection = connection;
    }

    boolean isEmpty() {
        return bySetter.isEmpty();
    }

    /** To be called before each method of the connection. */
    void before(String method) throws SQLException {
        Restore restore = bySetter.containsKey(method) ? null : save(method);
        if (restore != null) {
            bySetter.put(method, restore);
        }
        schemaDiffers |= method.equals(SCHEMA);
    }

    private @Nullable Restore save(String setter) throws SQLException {
        return switch (setter) {
            case "setTransactionIsolation" -> {
                int level = connection.getTransactionIsolation();
                yield () -> connection.setTransactionIsolation(level);
            }
            case "setReadOnly" -> {
                boolean readOnly = connection.isReadOnly();
                yield () -> connection.setReadOnly(readOnly);
            }
            case "setNetworkTimeout" -> {
                int millis = connection.getNetworkTimeout();
                yield () -> connection.setNetworkTimeout(Runnable::run, millis);
            }
            case SCHEMA -> saveSchema();
            default -> null;
        };
    }

    /** {@code setSchema} replaces the whole search path. It is called all the same, because pools cache its value. */
    private Restore saveSchema() throws SQLException {
        try (var query = connection.createStatement();
                var row = query.executeQuery("select current_schema(), current_setting('search_path')")) {
            row.next();
            String schema = row.getString(1);
            String searchPath = row.getString(2);
            return () -> {
                connection.setSchema(schema);
                if (!searchPath.equals(schema)) {
                    try (var set = connection.prepareStatement("select set_config('search_path', ?, false)")) {
                        set.setString(1, searchPath);
                        set.execute();
                    }
                }
            };
        }
    }

    /** The search path is transactional, so a rollback undoes this as well. */
    void restoreSchema() throws SQLException {
        Restore restore = bySetter.get(SCHEMA);
        if (schemaDiffers && restore != null) {
            restore.run();
            schemaDiffers = false;
        }
    }

    /** To be called after a commit that followed {@link #restoreSchema}. */
    void committed() {
        bySetter.remove(SCHEMA);
    }

    /** Only outside a transaction. */
    void restoreAll() throws SQLException {
        for (Restore restore : bySetter.values()) {
            restore.run();
        }
    }
}
