package dev.warren.conformance;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The running instances of one service. */
final class Instances implements AutoCloseable {

    interface Starter {
        Warren start(WarrenBuilder service) throws InterruptedException;
    }

    final List<Warren> running = new ArrayList<>();

    /** Starts after these instances, and stops with them. */
    @Nullable
    OtherInstance other;

    private final int count;
    private final IntFunction<WarrenBuilder> service;
    private final Starter starter;
    private final String jdbcUrl;
    private final List<HikariDataSource> pools = new ArrayList<>();

    /** Of all instances that have ever run. */
    private final List<SimpleMeterRegistry> meters = new ArrayList<>();

    /** @param service describes the instance with a number, which counts from 0 */
    Instances(int count, String jdbcUrl, String brokerUri, IntFunction<WarrenBuilder> service, Starter starter) {
        this.count = count;
        this.jdbcUrl = jdbcUrl;
        this.starter = starter;
        this.service = number -> service.apply(number)
                .broker(brokerUri)
                .meterRegistry(meters.getLast())
                .startupTimeout(Await.LIMIT);
    }

    void start() throws InterruptedException {
        start(UnaryOperator.identity());
    }

    /** @param release changes the service until its next start */
    void start(UnaryOperator<WarrenBuilder> release) throws InterruptedException {
        close();
        add(release);
        if (other != null) {
            other.start();
        }
    }

    void restartLast() throws InterruptedException {
        running.removeLast().close();
        pools.removeLast().close();
        add(UnaryOperator.identity());
        awaitBroker();
    }

    private void add(UnaryOperator<WarrenBuilder> release) throws InterruptedException {
        while (running.size() < count) {
            pools.add(new TrackingPool(jdbcUrl));
            meters.add(new SimpleMeterRegistry());
            running.add(
                    starter.start(release.apply(service.apply(running.size()).database(pools.getLast()))));
        }
    }

    boolean hasCalled(String handler) {
        return meters.stream()
                .flatMap(it -> it.find("warren.handler.duration").tag("handler", handler).timers().stream())
                .anyMatch(it -> it.count() > 0);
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
        if (other != null) {
            other.close();
        }
        while (!running.isEmpty()) {
            running.removeLast().close();
        }
        // On a slow machine, the last exchange of markers can outlive its instance, and would meet a restore.
        pools.forEach(HikariDataSource::close);
        pools.clear();
    }
}
