package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nested class ends before the enclosing one, which can then see what was dropped. */
@Tag("slow")
class DatabaseCleanupIT {
    private static TestDatabase ofEnclosingClass;
    private static TestDatabase unused;
    private static Connection inUse;

    @BeforeAll
    static void create() {
        ofEnclosingClass = TestDatabase.fresh();
    }

    @Nested
    class EndsFirst {
        @Test
        void its_databases_are_dropped_when_it_ends() throws SQLException {
            inUse = connect(TestDatabase.fresh());
            unused = TestDatabase.fresh();

            assertThat(exists(unused)).isTrue();
        }
    }

    @AfterAll
    static void only_the_unused_databases_of_a_finished_class_are_dropped() throws SQLException {
        await().until(() -> !exists(unused));

        assertThat(exists(ofEnclosingClass)).isTrue();
        assertThat(inUse.isValid(0)).isTrue();
        inUse.close();
    }

    private static boolean exists(TestDatabase database) throws SQLException {
        try (var select = inUse.prepareStatement("select from pg_database where datname = ?")) {
            select.setString(1, database.name());
            return select.executeQuery().next();
        }
    }

    private static Connection connect(TestDatabase database) throws SQLException {
        return DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
    }
}
