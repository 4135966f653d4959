package com.example.stacks;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.warren.Warren;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.ApplicationContext;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** The beans of one environment, on a fresh database and virtual host. The system property "stack" names the libraries. */
final class TestApplication implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);
    static final boolean HAS_SERDE_AND_JPA = System.getProperty("stack").equals("serde-jpa");

    final TestVhost vhost = TestBroker.freshVhost();
    ApplicationContext context;
    WarrenTemplate template;
    List<String> startupWarnings;
    private final TestDatabase database = TestDatabase.fresh();
    private final String environment;

    TestApplication(String environment, Map<String, Object> settings) throws InterruptedException, SQLException {
        query("create table note (id bigserial primary key, text text unique)");
        this.environment = environment;
        start(settings);
    }

    /** Starts a new context on the same database and virtual host. Close the previous one first. */
    void start(Map<String, Object> settings) throws InterruptedException {
        var properties = new HashMap<>(settings);
        properties.put("micronaut.application.name", "stacks");
        properties.put("datasources.default.url", database.jdbcUrl());
        properties.put("datasources.default.username", database.owner());
        properties.put("datasources.default.password", database.password());
        properties.put("datasources.default.minimum-idle", 1);
        properties.put("jpa.default.entity-scan.packages", getClass().getPackageName());
        properties.put("rabbitmq.uri", vhost.amqpUri().toString());
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        root.addAppender(log);
        context = ApplicationContext.builder(properties, environment).deduceEnvironment(false).start();
        template = context.getBean(WarrenTemplate.class);
        warren().awaitBroker(LIMIT);
        root.detachAppender(log);
        startupWarnings = log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    Warren warren() {
        return template.warren();
    }

    void inTransaction(Runnable work) {
        context.getBean(Services.class).run(work);
    }

    /** Returns the first column of the result, if there is one. */
    List<String> query(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql)) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** Returns the stored notes that start with a prefix, without it. */
    List<String> notes(String prefix) throws SQLException {
        return query("select text from note order by text").stream()
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()))
                .toList();
    }

    @Override
    public void close() {
        context.close();
        vhost.close();
    }
}
