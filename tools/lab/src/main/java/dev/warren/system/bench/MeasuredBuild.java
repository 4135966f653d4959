package dev.warren.system.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.check.collect.Quiescence;
import java.time.Duration;
import java.util.Map;

/** A build's isolated system under load. Unlike a running shop, it can reach its database through proxies. */
record MeasuredBuild(IsolatedSystem system, ShopUnderLoad shop) {
    private static final int ATTEMPTS = 5;

    /** Enough for the driver and the server to prepare the statements on the new connections. */
    private static final Load RECONNECTING = new Load("reconnecting", 50, 200);

    /** Blocks until the services work through the proxies. */
    void connectThroughProxies(Duration delay) throws InterruptedException {
        system.connectThroughProxies(delay);
        reconnect();
        system.requireProxied();
    }

    ObjectNode placeThroughProxies(Duration delay, Duration duration) throws InterruptedException {
        Map<String, Long> before = system.proxies().roundTrips();
        LoadResult measured = shop.place(Load.open(Load.PROXIED_RATE, duration));
        return Figures.ofProxied(delay, measured, before, system.proxies().roundTrips());
    }

    /** A pool may notice a broken connection only when an order uses it. The service then refuses that order. */
    private void reconnect() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            new Quiescence(system.subject().live(), Duration.ofSeconds(1)).await(Await.LIMIT);
            system.awaitReady();
            try {
                shop.place(RECONNECTING);
                return;
            } catch (LocalException e) {
                if (!e.code().equals("ORDER_REFUSED") || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
