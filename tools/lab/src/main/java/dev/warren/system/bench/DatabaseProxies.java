package dev.warren.system.bench;

import dev.warren.system.rig.TcpProxy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A TCP proxy to the database for each service. The JDBC URL names the proxy first and the database second, so a service
 * connects directly while the proxy refuses connections. It therefore changes its route without a restart and stays warm.
 * The driver may log a warning when the proxy resets a new connection.
 */
final class DatabaseProxies implements AutoCloseable {
    private final Map<String, TcpProxy> proxies = new LinkedHashMap<>();
    private final int databasePort;

    /** The proxies refuse connections until {@link #open} is called. */
    DatabaseProxies(List<String> services, int databasePort) {
        this.databasePort = databasePort;
        services.forEach(service -> proxies.put(service, TcpProxy.to(databasePort)));
        proxies.values().forEach(TcpProxy::cut);
    }

    /** Returns a JDBC URL with {@code %s} in place of the name of the database. */
    String url(String service) {
        // By default, the driver skips a host for ten seconds after it has refused a connection.
        return "jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s/%%s?hostRecheckSeconds=0"
                .formatted(of(service).port(), databasePort);
    }

    /** Accepts new connections and adds the delay to each of their round trips. */
    void open(Duration delay) {
        proxies.values().forEach(proxy -> {
            proxy.delayRoundTrips(delay);
            proxy.heal();
        });
    }

    int connections(String service) {
        return of(service).connections();
    }

    /** Returns the round trips so far, by service. */
    Map<String, Long> roundTrips() {
        var counts = new LinkedHashMap<String, Long>();
        proxies.forEach((service, proxy) -> counts.put(service, proxy.roundTrips()));
        return counts;
    }

    private TcpProxy of(String service) {
        return Objects.requireNonNull(proxies.get(service), service);
    }

    @Override
    public void close() {
        proxies.values().forEach(TcpProxy::close);
    }
}
