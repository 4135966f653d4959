package dev.warren.conformance;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The running instances of one service. */
final class Instances implements AutoCloseable {

    interface Starter {
        Warren start(WarrenBuilder service) throws InterruptedException;
    }

    final List<Warren> running = new ArrayList<>();

    private final int count;
    private final Supplier<WarrenBuilder> service;
    private final Starter starter;
    private final String jdbcUrl;
    private final List<HikariDataSource> pools = new ArrayList<>();

    Instances(int count, String jdbcUrl, String brokerUri, Supplier<WarrenBuilder> service, Starter starter) {
        this.count = count;
        this.jdbcUrl = jdbcUrl;
        this.starter = starter;
        this.service = () -> service.get()
                .broker(brokerUri)
                .meterRegistry(new SimpleMeterRegistry())
                .startupTimeout(Await.LIMIT);
    }

    void start() throws InterruptedException {
        start(UnaryOperator.identity());
    }

    /** @param release changes the service until its next start */
    void start(UnaryOperator<WarrenBuilder> release) throws InterruptedException {
        close();
        while (running.size() < count) {
            pools.add(pool(jdbcUrl));
            running.add(starter.start(release.apply(service.get().database(pools.getLast()))));
        }
    }

    static HikariDataSource pool(String jdbcUrl) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(jdbcUrl);
        pool.setMinimumIdle(0);
        return pool;
    }

    void awaitBroker() throws InterruptedException {
        for (Warren instance : running) {
            instance.awaitBroker(Await.LIMIT);
        }
    }

    /** The application uses this one. */
    Warren first() {
        return running.getFirst();
    }

    /** The operator uses this one. */
    Warren last() {
        return running.getLast();
    }

    @Override
    public void close() throws InterruptedException {
        while (!running.isEmpty()) {
            running.removeLast().close();
        }
        // On a slow machine, the last exchange of markers can outlive its instance, and would meet a restore.
        pools.forEach(HikariDataSource::close);
        pools.clear();
    }
}
