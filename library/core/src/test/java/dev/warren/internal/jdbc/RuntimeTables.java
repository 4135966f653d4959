package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/** A database with the runtime's tables, past the runtime. */
public final class RuntimeTables implements AutoCloseable {

    public final HikariDataSource database = new HikariDataSource();
    private final PGSimpleDataSource owners = new PGSimpleDataSource();

    public RuntimeTables() {
        var fresh = Migrated.database();
        database.setJdbcUrl(fresh.jdbcUrl());
        database.setUsername(fresh.user());
        database.setPassword(fresh.password());
        database.setMinimumIdle(1);
        owners.setUrl(fresh.jdbcUrl());
        owners.setUser(fresh.owner());
        owners.setPassword(fresh.password());
    }

    public long count(String rows) throws SQLException {
        return Sql.select(database, "select count(*) from " + rows, row -> row.number("count"))
                .getFirst();
    }

    /** The first column of what is selected. */
    public List<String> texts(String select) throws SQLException {
        return Sql.select(database, select, row -> row.columns().getString(1));
    }

    public void run(String sql, Object... values) throws SQLException {
        try (var connection = database.getConnection()) {
            Sql.update(connection, sql, values);
        }
    }

    /** As the owner, who may. */
    public void define(String sql) throws SQLException {
        try (var connection = owners.getConnection()) {
            Sql.update(connection, sql);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
