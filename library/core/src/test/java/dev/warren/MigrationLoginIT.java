package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool for short-lived tokens, such as those of RDS IAM, has no password of its own. */
@Tag("slow")
class MigrationLoginIT {

    @Test
    void migrations_log_in_with_the_credentials_that_a_subclass_of_the_pool_returns() throws Exception {
        TestDatabase database = TestDatabase.fresh();
        try (var broker = TestBroker.freshVhost();
                var pool = new HikariDataSource() {
                    @Override
                    public Credentials getCredentials() {
                        return Credentials.of(database.owner(), database.password());
                    }
                }) {
            pool.setJdbcUrl(database.jdbcUrl());
            try (Warren warren = Warren.service("tokens")
                    .database(pool)
                    .broker(broker.amqpUri().toString())
                    .start()) {
                assertThat(warren.health()).containsEntry("database", "up");
            }
        }
    }
}
