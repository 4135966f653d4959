package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.check.collect.Quiescence;
import java.time.Duration;
import java.util.Map;

/** Measures a warm system while its services reach the database through proxies. */
record ProxiedStints(IsolatedSystem system, Bench.Stints stints, Duration delay) {
    private static final int ATTEMPTS = 5;

    /** Enough for the driver and the server to prepare the statements on the new connections. */
    private static final Stint RECONNECTING = new Stint("reconnecting", Stint.Pace.open(50), 200);

    /** Blocks until the services work through the proxies. */
    void begin() throws InterruptedException {
        system.connectThroughProxies(delay);
        reconnect();
        system.requireProxied();
    }

    Proxied measure(Duration lasting) throws InterruptedException {
        Map<String, Long> before = system.proxies().roundTrips();
        Measured measured = stints.measure(Stint.open(Proxied.RATE, lasting));
        return Proxied.of(delay, measured, before, system.proxies().roundTrips());
    }

    /** A pool may notice a broken connection only when an order uses it. The service then refuses that order. */
    private void reconnect() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            new Quiescence(system.subject().live(), Duration.ofSeconds(1)).await(Await.LIMIT);
            system.awaitReady();
            try {
                stints.measure(RECONNECTING);
                return;
            } catch (LocalException e) {
                if (!e.code().equals("ORDER_REFUSED") || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
