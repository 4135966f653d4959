package dev.warren.versions;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.example.shop.Orders;
import com.example.shop.Shop;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.slf4j.LoggerFactory;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The example application on a fresh database and virtual host. */
final class TestApplication implements AutoCloseable {

    final TestVhost vhost = TestBroker.freshVhost();
    private final TestDatabase database = TestDatabase.fresh();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private ConfigurableApplicationContext context;

    static ConditionFactory eventually() {
        return await().atMost(2, MINUTES);
    }

    ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
        var common = Stream.of(
                "server.port=0",
                "management.endpoint.health.show-details=always",
                "spring.datasource.url=" + database.jdbcUrl(),
                "spring.datasource.username=" + database.owner(),
                "spring.datasource.password=" + database.password());
        context = new SpringApplicationBuilder(Shop.class)
                .sources(beans.toArray(Class<?>[]::new))
                .initializers(it -> recordLog())
                .run(Stream.concat(common, Stream.of(properties)).map(it -> "--" + it).toArray(String[]::new));
        return context;
    }

    /** Spring Boot removes all appenders before it calls the initializers. */
    private void recordLog() {
        log.start();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(log);
    }

    List<String> warnings() {
        synchronized (log) {
            return log.list.stream()
                    .filter(it -> it.getLevel().isGreaterOrEqual(Level.WARN))
                    .map(it -> it.getLoggerName() + ": " + it.getFormattedMessage())
                    .toList();
        }
    }

    void handlesAnEvent() {
        var orders = context.getBean(Orders.class);
        var order = orders.place("book");
        eventually().until(() -> orders.parcels().contains(order));
    }

    String health() throws IOException, InterruptedException {
        var uri = URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/health");
        try (var client = HttpClient.newHttpClient()) {
            var response = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    List<String> tables() {
        return context.getBean(JdbcTemplate.class)
                .queryForList("select tablename from pg_tables where schemaname = current_schema()", String.class);
    }

    @Override
    public void close() {
        if (context != null) {
            context.close();
        }
        vhost.close();
    }
}
