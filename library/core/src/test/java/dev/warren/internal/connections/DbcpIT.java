package dev.warren.internal.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DbcpIT {
    private final TestDatabase database = TestDatabase.fresh();
    private final List<BasicDataSource> pools = new ArrayList<>();

    @AfterEach
    void close_the_pools() throws SQLException {
        for (BasicDataSource pool : pools) {
            pool.close();
        }
    }

    /** One pool for each carrier, because threads that busy-wait in the same pool yield to each other. */
    @Test
    void waiting_for_connections_that_are_slow_to_open_blocks_no_carrier_thread() throws SQLException {
        while (pools.size() < Runtime.getRuntime().availableProcessors()) {
            addPoolOfOneSlowConnection();
        }

        List<FutureTask<Boolean>> borrowers = pools.stream()
                .flatMap(it -> Stream.of(borrower(it), borrower(it)))
                .toList();
        borrowers.forEach(Thread.ofPlatform().daemon()::start);

        await().until(() -> borrowers.stream().allMatch(FutureTask::isDone));
        assertThat(borrowers).allMatch(FutureTask::resultNow);
    }

    private void addPoolOfOneSlowConnection() throws SQLException {
        var pool = new BasicDataSource();
        pools.add(pool);
        pool.setUrl(database.jdbcUrl());
        pool.setUsername(database.owner());
        pool.setPassword(database.password());
        pool.setMaxTotal(1);
        pool.setConnectionInitSqls(List.of("select pg_sleep(0.5)"));
        pool.start();
    }

    private static FutureTask<Boolean> borrower(BasicDataSource pool) {
        return new FutureTask<>(() -> {
            try (Connection connection = Borrowing.from(pool, false)) {
                return connection.isValid(0);
            }
        });
    }
}
