package dev.warren.spring.phases;

import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Application code in the phases of a Spring transaction, on a pool with auto-commit off. */
class TransactionPhasesIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final TestVhost VHOST = TestBroker.freshVhost();
    private static final Set<String> RECEIVED = ConcurrentHashMap.newKeySet();

    private static ConfigurableApplicationContext application;
    private static WarrenTemplate warren;
    private static TransactionTemplate transactions;

    @Event("note.written.v1")
    record Written(String text) {}

    record BeforeCommit(Runnable action) {}

    @SpringBootApplication
    static class Notes {}

    @Component
    static class Listeners implements WarrenCustomizer {

        @Override
        public void customize(WarrenBuilder service) {
            service.retries(Written.class, Retries.NONE);
        }

        @WarrenListener
        void receive(Written note) {
            RECEIVED.add(note.text());
            if (note.text().equals("duplicate key")) {
                application.publishEvent(new BeforeCommit(TransactionPhasesIT::ignoreDuplicateKey));
            }
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void run(BeforeCommit event) {
            event.action().run();
        }
    }

    @BeforeAll
    static void start() {
        var database = TestDatabase.fresh();
        application = new SpringApplicationBuilder(Notes.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=notes",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.owner(),
                        "spring.datasource.password=" + database.password(),
                        "spring.datasource.hikari.auto-commit=false",
                        "spring.rabbitmq.addresses=" + VHOST.amqpUri())
                .run();
        warren = application.getBean(WarrenTemplate.class);
        transactions = application.getBean(TransactionTemplate.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        VHOST.close();
    }

    @Test
    void an_event_is_not_acknowledged_if_a_before_commit_listener_aborts_its_transaction() throws Exception {
        warren.warren().awaitBroker(LIMIT);

        transactions.executeWithoutResult(status -> warren.publish(new Written("duplicate key")));

        await().atMost(LIMIT).until(() -> warren.deadLetters().parked() == 1);
    }

    private static void ignoreDuplicateKey() {
        try {
            application
                    .getBean(JdbcTemplate.class)
                    .execute("create temporary table ids (id int primary key); insert into ids values (1), (1)");
        } catch (DuplicateKeyException e) {
            RECEIVED.add("caught");
        }
    }
}
