package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.system.http.Edge;
import dev.warren.system.production.AddedServiceMetrics.Scrape;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
@Tag("slow")
class AddedServiceMetricsIT {

    private static final String OPEN_GAP = """
            update warren_markers set gap_id = gen_random_uuid(), gap_cause = 'RESTORED', gap_noticed_at = now()""";

    @Event("parcel.ordered.v1")
    record Ordered(String item) {}

    @Test
    void a_service_without_metrics_shows_its_outage_dead_letters_and_gap(DataSource database, TestVhost vhost)
            throws Exception {
        var readiness = new AtomicInteger(200);
        var http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        http.createContext("/health/readiness", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(readiness.get(), -1);
            }
        });
        http.start();
        var edge = new Edge(URI.create("http://127.0.0.1:" + http.getAddress().getPort()));
        var metrics = new AddedServiceMetrics("parcels", edge, database);
        var service = Warren.service("parcels")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .publishes(Ordered.class)
                .on(Ordered.class, (ordered, transaction) -> {
                    throw new NonRetryableException("none left");
                });
        try {
            assertThat(metrics.scrape()).isEqualTo(new Scrape(200, ""));
            try (var warren = service.start()) {
                Sql.transact(database, transaction -> warren.publishAt(Instant.now(), transaction, new Ordered("pen")));
                String parked = "warren_dead_letters{application=\"parcels\"} 1\n";
                assertThat(Await.until(
                                Await.LIMIT, () -> metrics.scrape().text().contains(parked)))
                        .isTrue();
            }
            assertThat(metrics.scrape().text()).contains("warren_recovery_gap{application=\"parcels\"} 0\n");

            Sql.transact(database, transaction -> Sql.update(transaction, OPEN_GAP));
            assertThat(metrics.scrape().text()).contains("warren_recovery_gap{application=\"parcels\"} 1\n");

            readiness.set(503);
            assertThat(metrics.scrape().status()).isEqualTo(503);
        } finally {
            http.stop(0);
        }
    }
}
