package dev.warren.spring.phases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.fixtures.RecordingDriver;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Application code in the phases of a Spring transaction, on a pool with auto-commit off. */
class TransactionPhasesIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final TestVhost VHOST = TestBroker.freshVhost();
    private static final TestDatabase DATABASE = TestDatabase.fresh();
    private static final Set<String> RECEIVED = ConcurrentHashMap.newKeySet();

    private static ConfigurableApplicationContext application;
    private static WarrenTemplate warren;
    private static TransactionTemplate transactions;

    @Event("note.written.v1")
    record Written(String text) {}

    record BeforeCommit(Runnable action) {}

    record AfterCommit(Runnable action) {}

    record AfterRollback(Runnable action) {}

    @SpringBootApplication
    @Import(Listeners.class)
    static class Notes {}

    @Component
    static class Listeners implements WarrenCustomizer {

        @Override
        public void customize(WarrenBuilder service) {
            service.retries(Written.class, Retries.NONE);
            // The outbox's sweep must not deliver what the commit should have.
            service.set("messaging.outbox.claim-age", Duration.ofMinutes(10));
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

        @TransactionalEventListener
        void run(AfterCommit event) {
            event.action().run();
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void run(AfterRollback event) {
            event.action().run();
        }
    }

    @BeforeAll
    static void start() throws InterruptedException {
        application = new SpringApplicationBuilder(Notes.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=notes",
                        "spring.datasource.url=" + DATABASE.jdbcUrl(),
                        "spring.datasource.driver-class-name=" + RecordingDriver.class.getName(),
                        "spring.datasource.username=" + DATABASE.owner(),
                        "spring.datasource.password=" + DATABASE.password(),
                        "spring.datasource.hikari.auto-commit=false",
                        "spring.rabbitmq.addresses=" + VHOST.amqpUri())
                .run();
        warren = application.getBean(WarrenTemplate.class);
        transactions = application.getBean(TransactionTemplate.class);
        warren.warren().awaitBroker(LIMIT);
    }

    @AfterAll
    static void stop() {
        application.close();
        VHOST.close();
    }

    @Test
    void an_event_is_not_acknowledged_if_a_before_commit_listener_aborts_its_transaction() throws Exception {
        transactions.executeWithoutResult(status -> warren.publish(new Written("duplicate key")));

        await().atMost(LIMIT).until(() -> warren.deadLetters().parked() == 1);
        assertThat(RECEIVED).contains("caught");
    }

    /** Ways to run code after the transaction has ended. */
    static Stream<Named<Consumer<Runnable>>> afterTheEnd() {
        return Stream.of(
                named("AFTER_COMMIT", action -> commit(new AfterCommit(action))),
                named(
                        "@Transactional method called AFTER_COMMIT",
                        action -> commit(new AfterCommit(() -> transactions.executeWithoutResult(it -> action.run())))),
                named(
                        "AFTER_COMMIT, after a new transaction",
                        action -> commit(new AfterCommit(() -> {
                            inNewTransaction(() -> {});
                            action.run();
                        }))),
                named(
                        "AFTER_ROLLBACK",
                        action -> transactions.executeWithoutResult(status -> {
                            application.publishEvent(new AfterRollback(action));
                            status.setRollbackOnly();
                        })),
                named(
                        "TransactionSynchronization",
                        action -> transactions.executeWithoutResult(
                                status -> TransactionSynchronizationManager.registerSynchronization(
                                        new TransactionSynchronization() {
                                            @Override
                                            public void afterCommit() {
                                                action.run();
                                            }
                                        }))));
    }

    @ParameterizedTest
    @MethodSource("afterTheEnd")
    void publishing_after_the_transaction_has_ended_is_refused(Consumer<Runnable> phase) {
        var refusals = new ArrayList<Throwable>();

        phase.accept(() -> {
            refusals.add(catchThrowable(() -> warren.publish(new Written("lost"))));
            refusals.add(catchThrowable(() -> warren.publishAt(Instant.EPOCH, new Written("lost"))));
            refusals.add(catchThrowable(() -> warren.cancel(UUID.randomUUID())));
        });

        assertThat(refusals)
                .hasSize(3)
                .allSatisfy(refusal -> assertThat(refusal)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("BEFORE_COMMIT"));
    }

    @Test
    void both_remedies_that_the_refusal_names_deliver_the_event() {
        commit(new BeforeCommit(() -> warren.publish(new Written("before commit"))));
        commit(new AfterCommit(() -> inNewTransaction(() -> warren.publish(new Written("new transaction")))));

        await().atMost(LIMIT).untilAsserted(() -> assertThat(RECEIVED).contains("before commit", "new transaction"));
    }

    @Test
    void a_jdbc_transaction_needs_no_query_on_the_outbox_whether_it_commits_or_not() {
        long before = outboxChecks();

        inJdbcTransaction(() -> {
            warren.publish(new Written("first"));
            application.publishEvent(new Written("second"));
            application.publishEvent(new BeforeCommit(() -> warren.publish(new Written("third"))));
        });
        catchThrowable(() -> inJdbcTransaction(() -> {
            warren.publish(new Written("rolled back"));
            throw new IllegalStateException("rolls back");
        }));

        assertNeverReceived("rolled back");
        assertThat(RECEIVED).contains("first", "second", "third");
        assertThat(outboxChecks()).isEqualTo(before);
    }

    @Test
    void a_jpa_transaction_needs_one_query_on_the_outbox() {
        long before = outboxChecks();

        transactions.executeWithoutResult(status -> warren.publish(new Written("with JPA")));

        await().until(() -> RECEIVED.contains("with JPA"));
        assertThat(outboxChecks()).isEqualTo(before + 1);
    }

    @Test
    void an_event_of_a_nested_transaction_that_rolls_back_is_not_sent() {
        var nested = jdbcTransactions();
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

        inJdbcTransaction(() -> {
            warren.publish(new Written("outer"));
            nested.executeWithoutResult(status -> {
                warren.publish(new Written("nested"));
                status.setRollbackOnly();
            });
        });

        await().until(() -> RECEIVED.contains("outer"));
        assertNeverReceived("nested");
    }

    @Test
    void an_event_is_not_sent_if_the_last_callback_aborts_its_transaction() {
        inJdbcTransaction(() -> {
            warren.publish(new Written("aborted"));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    var database = application.getBean(JdbcTemplate.class);
                    // After an error under a savepoint, only the driver's state shows the abort.
                    catchThrowable(() -> database.execute("savepoint attempt; select 1 / 0"));
                }
            });
        });

        assertNeverReceived("aborted");
    }

    /** An event that was sent by mistake arrives before a later one. */
    private static void assertNeverReceived(String text) {
        inJdbcTransaction(() -> warren.publish(new Written("after " + text)));
        await().until(() -> RECEIVED.contains("after " + text));
        assertThat(RECEIVED).doesNotContain(text);
    }

    private static long outboxChecks() {
        return RecordingDriver.count(DATABASE, "select id, said_at");
    }

    private static void inJdbcTransaction(Runnable action) {
        jdbcTransactions().executeWithoutResult(status -> action.run());
    }

    private static TransactionTemplate jdbcTransactions() {
        return new TransactionTemplate(new JdbcTransactionManager(application.getBean(DataSource.class)));
    }

    private static void commit(Object applicationEvent) {
        transactions.executeWithoutResult(status -> application.publishEvent(applicationEvent));
    }

    private static void inNewTransaction(Runnable action) {
        var requiresNew = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
        requiresNew.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        requiresNew.executeWithoutResult(status -> action.run());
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
