package com.example.stacks;

import dev.warren.messaging.database.Sql;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;

@Singleton
@Requires(property = "stack", value = "jackson-jdbc")
record JdbcNotes(Connection connection) implements Notes {

    @Override
    public void add(String text) {
        try {
            Sql.update(connection, "insert into note (text) values (?)", text);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void addAndChange(String text) {
        add(text);
    }
}
