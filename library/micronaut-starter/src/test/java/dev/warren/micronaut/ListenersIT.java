package dev.warren.micronaut;

import static dev.warren.micronaut.Trips.TRIP;
import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;
import static io.micronaut.transaction.TransactionDefinition.Propagation.SUPPORTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.fixtures.RecordingDriver;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.micronaut.Trips.*;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import io.micronaut.health.HealthStatus;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Liveness;
import io.micronaut.transaction.SynchronousTransactionManager;
import io.micronaut.transaction.TransactionDefinition;
import io.micronaut.transaction.TransactionOperations;
import io.micronaut.transaction.annotation.Transactional;
import io.micronaut.transaction.support.TransactionSynchronization;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

@Isolated("It looks at all threads of the JVM")
@Tag("slow")
class ListenersIT {

    private static TestDatabase database;
    private static TestVhost vhost;
    private static ApplicationContext application;
    private static WarrenTemplate warren;
    private static Club club;

    @Event("club.joined.v1")
    record Joined(String member) {}

    @Event("club.welcomed.v1")
    record Welcomed(String member) {}

    @Event("club.invited.v1")
    record Invited(String member) {}

    @Event("club.failed.v1")
    record Failed(String how) {}

    @Singleton
    @Requires(property = "micronaut.application.name", value = "club")
    static class Club implements WarrenCustomizer, PublishInterceptor, ConsumeInterceptor {

        final TransactionOperations<Connection> transactions;
        final List<String> calls = new CopyOnWriteArrayList<>();
        private final Connection connection;
        private final WarrenTemplate template;
        private final CyclicBarrier together = new CyclicBarrier(2);
        private final ThreadLocal<String> source = new ThreadLocal<>();

        Club(TransactionOperations<Connection> transactions, Connection connection, WarrenTemplate template) {
            this.transactions = transactions;
            this.connection = connection;
            this.template = template;
        }

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Joined.class, Welcomed.class, Invited.class, Failed.class);
            // The outbox's sweep must not deliver what the commit should have.
            service.set("messaging.outbox.claim-age", Duration.ofMinutes(10));
        }

        @Override
        public void intercept(Object event, Map<String, String> headers) {
            headers.put("source", "web");
        }

        @Override
        public void intercept(MessageMetadata message, Next next) throws Exception {
            source.set(message.headers().get("source"));
            next.proceed();
        }

        @WarrenListener(retries = 1, retryDelay = "${club.delay}")
        void join(Joined joined, MessageMetadata message) throws SQLException {
            note(joined.member() + " joined");
            template.publish(new Welcomed(joined.member()));
            if (message.attempt() == 1) {
                throw new SQLException("the first attempt fails");
            }
        }

        @WarrenListener(batchSize = 10)
        @Transactional
        void welcome(Welcomed welcomed) throws SQLException {
            note(welcomed.member() + " welcomed from " + source.get());
        }

        @WarrenListener(
                name = "mail",
                concurrency = 2,
                transactional = false,
                timeout = "5m",
                rateLimit = "20/1s",
                circuitBreaker = true,
                noRetryFor = IOException.class)
        void mail(Invited invited) throws Exception {
            together.await();
            calls.add("has a connection: " + transactions.hasConnection());
            throw new IOException("no such mailbox");
        }

        @WarrenListener(retries = 2, retryDelay = "5ms", maxRetryDelay = "20ms")
        void count(Invited invited) {
            throw new IllegalStateException("cannot count");
        }

        @WarrenListener
        void list(Invited invited) {}

        @WarrenListener(retries = 0)
        void fail(Failed failed) throws SQLException {
            note(failed.how());
            var status = transactions.findTransactionStatus().orElseThrow();
            if (failed.how().equals("marked")) {
                status.setRollbackOnly();
                return;
            }
            status.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    try {
                        Sql.update(connection, "delete from no_such_table");
                    } catch (SQLException swallowed) {
                        // The commit would now roll back and report success.
                    }
                }
            });
        }

        @Transactional
        void note(String text) throws SQLException {
            Sql.update(connection, "insert into notes values (?)", text);
        }

        @Transactional
        List<String> notes(String prefix) throws SQLException {
            return Sql.select(connection, "select text from notes where text ^@ ?", row -> row.text("text"), prefix);
        }

        @Transactional
        void inTransaction(Runnable work) {
            work.run();
        }
    }

    @BeforeAll
    static void start() throws InterruptedException {
        database = TestDatabase.fresh();
        vhost = TestBroker.freshVhost();
        application = ApplicationContext.run(Map.of(
                "micronaut.application.name",
                "club",
                "club.delay",
                "5ms",
                "trips",
                "true",
                "datasources.default.url",
                database.jdbcUrl(),
                "datasources.default.driver-class-name",
                RecordingDriver.class.getName(),
                "datasources.default.username",
                database.owner(),
                "datasources.default.password",
                database.password(),
                "messaging.handlers.timeout",
                "2m",
                "rabbitmq.uri",
                vhost.amqpUri().toString()));
        warren = application.getBean(WarrenTemplate.class);
        club = application.getBean(Club.class);
        club.transactions.executeWrite(it -> Sql.update(it.getConnection(), "create table notes (text text)"));
        warren.warren().awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stopping_the_application_stops_warren() {
        try {
            application.close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.contains("publisher"));
        } finally {
            vhost.close();
        }
    }

    @Test
    void only_what_a_committed_transaction_stores_and_publishes_takes_effect() throws SQLException {
        assertThatIllegalStateException()
                .isThrownBy(() -> club.inTransaction(() -> {
                    warren.publish(new Joined("member 1"));
                    throw new IllegalStateException("rolls back");
                }))
                .withMessage("rolls back");
        club.inTransaction(() -> warren.publishAt(Instant.now(), new Joined("member 2")));

        await().untilAsserted(() -> assertThat(club.notes("member"))
                .containsExactlyInAnyOrder("member 2 joined", "member 2 welcomed from web"));
    }

    @Test
    void neither_the_application_nor_a_listener_needs_a_query_on_the_outbox_to_publish() {
        long before = RecordingDriver.count(database, "select id, said_at");

        rollBack(() -> warren.publish(new Joined("guest 1")));
        club.inTransaction(() -> club.inTransaction(() -> warren.publish(new Joined("guest 2"))));

        await().untilAsserted(() -> assertThat(club.notes("guest"))
                .containsExactlyInAnyOrder("guest 2 joined", "guest 2 welcomed from web"));
        assertThat(RecordingDriver.count(database, "select id, said_at")).isEqualTo(before);
    }

    @Test
    void an_event_that_a_savepoint_rolls_back_is_not_sent() {
        club.transactions.executeWrite(status -> {
            var savepoint = status.getConnection().setSavepoint();
            warren.publish(new Welcomed("visitor 1"));
            status.getConnection().rollback(savepoint);
            warren.publish(new Welcomed("visitor 2"));
            return status;
        });

        await().untilAsserted(() -> assertThat(club.notes("visitor")).containsExactly("visitor 2 welcomed from web"));
    }

    @Test
    void a_before_commit_callback_of_a_programmatic_transaction_can_publish() {
        var manager = (SynchronousTransactionManager<Connection>) club.transactions;
        var status = manager.getTransaction(TransactionDefinition.DEFAULT);
        status.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                warren.publish(new Welcomed("latecomer"));
            }
        });

        manager.commit(status);

        await().untilAsserted(() -> assertThat(club.notes("latecomer")).hasSize(1));
    }

    @Test
    void each_listener_of_an_event_runs_with_its_own_options() {
        assertThat(warren.warren().health())
                .containsEntry("rateLimits", Map.of("handler mail", "20 per 1s in each instance"))
                .containsEntry("circuitBreakers", Map.of("handler mail", "closed"));
        club.inTransaction(() -> {
            warren.publish(new Invited("1"));
            warren.publish(new Invited("2"));
        });

        await().untilAsserted(() -> assertThat(deadLetters("club.invited.v1"))
                .extracting(it -> it.handler() + " " + it.attempts())
                .containsExactlyInAnyOrder(
                        "club/mail 1",
                        "club/mail 1",
                        "club/club.count.club.invited.v1 3",
                        "club/club.count.club.invited.v1 3"));
        assertThat(club.calls).containsExactly("has a connection: false", "has a connection: false");
    }

    @ParameterizedTest
    @CsvSource({"marked, rollback-only", "aborted, aborted by an SQL error"})
    void an_event_whose_transaction_rolls_back_silently_does_not_count_as_handled(String how, String reason)
            throws SQLException {
        club.inTransaction(() -> warren.publish(new Failed(how)));

        await().untilAsserted(() -> assertThat(deadLetters("club.failed.v1"))
                .anySatisfy(it -> assertThat(it.reason()).contains(reason)));
        assertThat(club.notes(how)).isEmpty();
    }

    @Test
    void a_scheduled_event_can_be_cancelled() {
        var due = Instant.now().plus(Duration.ofDays(1));
        var id = club.transactions.executeWrite(it -> warren.publishAt(due, new Joined("later")));

        club.inTransaction(() -> assertThat(warren.cancel(id)).isTrue());
    }

    @Test
    void publishing_without_an_active_transaction_is_refused() {
        assertRefused(() -> warren.publish(new Joined("outside")));
        assertRefused(() -> club.transactions.execute(TransactionDefinition.of(SUPPORTS), status -> {
            warren.publish(new Joined("supported"));
            return status;
        }));
        assertRefused(ListenersIT::publishAfterCommit);
        assertRefused(() -> club.inTransaction(ListenersIT::publishAfterCommit));
    }

    @Test
    void health_has_a_component_for_warren() {
        var result =
                Mono.from(application.getBean(WarrenHealth.class).getResult()).block();

        assertThat(result.getName()).isEqualTo("warren");
        assertThat(result.getStatus()).isEqualTo(HealthStatus.UP);
    }

    @Test
    void the_liveness_probe_has_a_component_for_warren() {
        var probe = application.getBeansOfType(HealthIndicator.class, Qualifiers.byStereotype(Liveness.class));

        assertThat(probe)
                .map(it -> Mono.from(it.getResult()).block())
                .filteredOn(it -> it.getName().equals("warrenLiveness"))
                .singleElement()
                .returns(HealthStatus.UP, HealthResult::getStatus);
    }

    @Test
    void a_saga_starts_only_if_its_transaction_commits_and_its_effect_can_publish() throws SQLException {
        var rolledBack = new Trip(UUID.randomUUID(), 100, null);
        assertThatIllegalStateException()
                .isThrownBy(() -> warren.startSaga(TRIP, rolledBack))
                .withMessageStartingWith("Cannot start saga trip: there is no active transaction");
        rollBack(() -> assertThat(warren.startSaga(TRIP, rolledBack)).isTrue());

        UUID trip = book(UUID.randomUUID(), 100);

        awaitEvents(new Charged(trip), new TripBooked(trip, "7"));
        var sagas = application.getBean(Partners.class).sagas;
        assertThat(sagas.names()).containsExactly("idle", "trip");
        assertThat(sagas.find("trip", rolledBack.id())).isEmpty();
    }

    @Test
    void a_declined_payment_compensates_the_earlier_steps() {
        UUID trip = book(UUID.randomUUID(), Trips.LIMIT + 1);

        awaitEvents(new CancelFlight(trip), new ReleaseRoom(trip), new TripCancelled(trip, "pay failed: declined"));
    }

    @Test
    void a_cancellation_takes_effect_only_if_its_transaction_commits() {
        UUID trip = bookWithoutAnswer();

        rollBack(() -> warren.cancelSaga(TRIP, trip, "by mistake"));
        club.inTransaction(() -> warren.cancelSaga(TRIP, trip, "ill"));

        awaitEvents(new ReleaseRoom(trip), new TripCancelled(trip, "ill"));
    }

    @Test
    void a_release_is_checked_against_a_database_that_it_does_not_run_on() throws SQLException {
        bookWithoutAnswer();
        var pool = DelegatingDataSource.unwrapDataSource(application.getBean(DataSource.class));

        try (var withoutSagas = ApplicationContext.run(Map.of("warren.enabled", false))) {
            assertThat(withoutSagas.getBean(WarrenTester.class).checkSagas(pool))
                    .singleElement()
                    .asString()
                    .contains("Saga trip has", "no longer has this saga");
        }
    }

    private static UUID book(UUID trip, long cents) {
        club.inTransaction(() -> warren.startSaga(TRIP, new Trip(trip, cents, null)));
        return trip;
    }

    private static UUID bookWithoutAnswer() {
        var trip = UUID.randomUUID();
        application.getBean(Partners.class).unanswered.add(trip);
        return book(trip, 100);
    }

    private static void rollBack(Runnable work) {
        club.transactions.executeWrite(status -> {
            work.run();
            status.setRollbackOnly();
            return status;
        });
    }

    private static void awaitEvents(Object... events) {
        await().untilAsserted(() ->
                assertThat(application.getBean(Partners.class).events).contains(events));
    }

    private static void publishAfterCommit() {
        club.transactions.execute(TransactionDefinition.of(REQUIRES_NEW), status -> {
            status.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    warren.publish(new Joined("too late"));
                }
            });
            return status;
        });
    }

    private static void assertRefused(Runnable publishing) {
        assertThatIllegalStateException()
                .isThrownBy(publishing::run)
                .withMessageStartingWith("Cannot publish Joined: there is no active transaction");
    }

    private static List<DeadLetter> deadLetters(String type) throws SQLException {
        return warren.deadLetters().list(Filter.PARKED, Optional.empty(), 20).stream()
                .filter(it -> type.equals(it.type()))
                .toList();
    }
}
