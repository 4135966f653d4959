package dev.warren.internal.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.warren.internal.connections.SessionProbe.Verdict;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.HostSpec;
import org.slf4j.LoggerFactory;

/** What happens if the driver is not as Warren assumes. */
@Tag("slow")
class DriverIT {
    private static final String LOCK = "lock";
    private static final String SENDER = "org.postgresql.core.PGStream";
    private static final TestDatabase DATABASE = TestDatabase.fresh();

    private final Logger logger = (Logger) LoggerFactory.getLogger(ConnectionWatchdog.class);
    private final String thread = Thread.currentThread().getName();
    private final List<String> logged = new ArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThreadName().equals(thread)) {
                logged.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void recordLog() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(appender);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "preferQueryMode=simple", "autosave=always", "readOnly=true", "prepareThreshold=-1"})
    void the_assumptions_hold_and_their_check_leaves_no_transaction(String option) throws SQLException {
        var internals = new DriverInternals(LOCK, SENDER);
        assertThat(internals.allowsOwnBegin()).isFalse();
        try (var connection = connect(option)) {
            check(internals, connection);

            assertThat(logged).isEmpty();
            assertThat(internals.allowsOwnBegin()).isTrue();
            assertThat(internals.mayBeSending(Thread.currentThread())).isFalse();
        }
    }

    @Test
    void without_the_lock_no_statement_is_ended() throws Exception {
        var internals = new DriverInternals("renamed", SENDER);
        try (var blocker = connect("");
                var connection = connect("")) {
            check(internals, connection);
            var statement = blocked(connection, blocker);
            Thread user = Thread.ofPlatform().start(statement);
            await().until(() -> Driver.isWaiting(connection));

            var trip = new StalledRequest(connection, work -> {}, user, true, minutesAgo(), internals);
            List.of(Verdict.values()).forEach(trip::probed);
            Sql.select(blocker, "select pg_advisory_unlock_all()", row -> true);

            assertThat(statement.get()).hasSize(1);
            assertThat(logged).singleElement().asString().contains("DRIVER_UNSUPPORTED", "half-open connections");
        }
    }

    @Test
    void if_sending_cannot_be_seen_a_statement_of_the_application_may_be_a_slow_upload() throws SQLException {
        var internals = new DriverInternals(LOCK, "org.postgresql.core.Renamed");
        try (var connection = connect("")) {
            check(internals, connection);

            var trip =
                    new StalledRequest(connection, work -> {}, Thread.currentThread(), false, minutesAgo(), internals);
            assertThat(trip.isUploading()).isTrue();
            assertThat(logged).singleElement().asString().contains("DRIVER_UNSUPPORTED", "is being sent");
        }
    }

    @Test
    void a_driver_that_commits_when_the_mode_changes_begins_its_own_transactions() throws SQLException {
        var internals = new DriverInternals(LOCK, SENDER);
        var address = URI.create(DATABASE.jdbcUrl().substring("jdbc:".length()));
        var login = new Properties();
        login.setProperty("user", DATABASE.user());
        login.setProperty("password", DATABASE.password());
        login.setProperty("PGDBNAME", DATABASE.name());
        var hosts = new HostSpec[] {new HostSpec(address.getHost(), address.getPort())};
        try (var connection = new PgConnection(hosts, login, DATABASE.jdbcUrl()) {
            @Override
            public void setAutoCommit(boolean autoCommit) throws SQLException {
                super.setAutoCommit(autoCommit);
                if (!autoCommit) {
                    commit();
                }
            }
        }) {
            check(internals, connection);

            assertThat(internals.allowsOwnBegin()).isFalse();
            assertThat(logged).singleElement().asString().contains("DRIVER_UNSUPPORTED", "a separate statement");
        }
    }

    @Test
    void a_statement_is_not_attributed_to_another_thread_of_the_same_name() throws Exception {
        try (var blocker = connect("");
                var connection = connect("")) {
            var statement = blocked(connection, blocker);
            Thread user = Thread.ofVirtual().start(statement);
            await().until(() -> Driver.isWaitingOn(connection, user));

            boolean isAttributed =
                    Driver.isWaitingOn(connection, Thread.ofVirtual().unstarted(() -> {}));
            Sql.select(blocker, "select pg_advisory_unlock_all()", row -> true);

            assertThat(isAttributed).isFalse();
            assertThat(statement.get()).hasSize(1);
        }
    }

    @Test
    void a_connection_is_evicted_although_the_driver_refuses_to_abort_it() throws SQLException {
        try (var connection = connect("")) {
            Eviction.abort(Forwarding.to(connection, Connection.class, call -> {
                if (call.name().equals("abort")) {
                    throw new SecurityException("checking permissions is not supported");
                }
                return call.proceed();
            }));

            assertThat(connection.isClosed()).isTrue();
        }
    }

    private static void check(DriverInternals internals, PgConnection connection) throws SQLException {
        connection.setAutoCommit(false);
        internals.check(connection);
        assertThat(connection.getAutoCommit()).isFalse();
        assertThat(connection.getTransactionState()).isEqualTo(TransactionState.IDLE);
    }

    private static FutureTask<List<Boolean>> blocked(Connection connection, PgConnection blocker) throws SQLException {
        String lock = "select pg_advisory_lock(%s)".formatted(blocker.getBackendPID());
        Sql.select(blocker, lock, row -> true);
        return new FutureTask<>(() -> Sql.select(connection, lock, row -> true));
    }

    private static long minutesAgo() {
        return System.nanoTime() - Duration.ofMinutes(2).toNanos();
    }

    private static PgConnection connect(String option) throws SQLException {
        return DriverManager.getConnection(DATABASE.jdbcUrl() + "?" + option, DATABASE.user(), DATABASE.password())
                .unwrap(PgConnection.class);
    }
}
