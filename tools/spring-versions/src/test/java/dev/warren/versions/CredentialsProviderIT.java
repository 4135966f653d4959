package dev.warren.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** It uses reflection, because it is also compiled with the HikariCP of Spring Boot 3. */
class CredentialsProviderIT {

    @Test
    @WithBrokerAndDatabase
    void migrations_log_in_with_the_credentials_provider_of_the_pool(TestDatabase database, TestVhost broker)
            throws Exception {
        Optional<Method> setter = Stream.of(HikariConfig.class.getMethods())
                .filter(it -> it.getName().equals("setCredentialsProvider"))
                .findFirst();
        assumeThat(setter).as("HikariCP 7").isPresent();
        Object credentials = Class.forName("com.zaxxer.hikari.util.Credentials")
                .getMethod("of", String.class, String.class)
                .invoke(null, database.owner(), database.password());
        Object provider = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                setter.get().getParameterTypes(),
                (proxy, method, arguments) -> method.getName().equals("getCredentials") ? credentials : "a vault");

        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.jdbcUrl());
            setter.get().invoke(pool, provider);

            try (var warren = Warren.service("vault")
                    .database(pool)
                    .broker(broker.amqpUri().toString())
                    .startupTimeout(Duration.ofSeconds(30))
                    .start()) {
                assertThat(warren.health()).containsEntry("database", "up");
            }
        }
    }
}
