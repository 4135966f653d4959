package dev.warren.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.conformance.Combination.Broker;
import dev.warren.conformance.Combination.Database;
import dev.warren.conformance.Combination.Fault;
import dev.warren.conformance.Workload.Round;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** A running {@link Shop} with its pool. Once it has started, all timeouts have their defaults. */
record Application(Combination combination, DataSource pool, Warren warren) implements AutoCloseable {

    /** What an instance needs to start, in this JVM or in another. */
    record Settings(
            String combination, String jdbcUrl, String brokerUri, String managementUri, String mail, boolean ordered) {

        Settings withoutOrder() {
            return new Settings(combination, jdbcUrl, brokerUri, managementUri, mail, false);
        }
    }

    private static final String SESSION = """
            select concat_ws(', ', current_schema(), current_setting('transaction_isolation'),
                current_setting('transaction_read_only'), current_setting('statement_timeout'),
                current_setting('lock_timeout'), current_setting('idle_in_transaction_session_timeout'),
                current_setting('application_name')) as session""";

    static Application start(Settings settings) throws Exception {
        var combination = Combination.parse(settings.combination());
        var broker = new ConnectionFactory();
        broker.setUri(settings.brokerUri());
        broker.setSocketConfigurator(
                broker.getSocketConfigurator().andThen(socket -> socket.setSendBufferSize(Network.BUFFER)));
        DataSource pool = Pool.open(combination, settings.jdbcUrl());
        try {
            var service = service(combination, settings.ordered(), Path.of(settings.mail()));
            // Only the management API shows the policies that make the broker drop messages.
            if (combination.broker() == Broker.MESSAGE_TTL || combination.broker() == Broker.LENGTH_LIMIT) {
                service.set("messaging.management-uri", List.of(URI.create(settings.managementUri())));
            }
            // The refusal behind PgBouncer comes only after the whole timeout.
            boolean refused = combination.database() == Database.PGBOUNCER
                    && combination.driver() == Combination.Driver.CURRENT_SCHEMA;
            service.startupTimeout(refused ? Duration.ofMinutes(1) : Await.LIMIT);
            service.database(pool).broker(broker).meterRegistry(new SimpleMeterRegistry());
            return new Application(combination, pool, service.start());
        } catch (RuntimeException e) {
            Pool.close(pool);
            throw e;
        }
    }

    static WarrenBuilder service(Combination combination, boolean ordered, Path mail) {
        return Shop.service(ordered, mail)
                .set("messaging.topology.journal", combination.broker() != Broker.OWN_PREFIX_ONLY);
    }

    /** Publishes the round of the fault, and runs until it is killed or its parent has gone. */
    public static void main(String[] arguments) throws Exception {
        Thread.ofVirtual().start(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                e.printStackTrace();
            }
            Runtime.getRuntime().halt(1);
        });
        var application = start(new ObjectMapper().readValue(System.getenv("SETTINGS"), Settings.class));
        application.warren().awaitBroker(Await.LIMIT);
        application.publish(Round.DURING_FAULT);
        Thread.currentThread().join();
    }

    void publish(Round round) throws SQLException {
        new Workload(warren, round)
                .publish(work -> repeat(round, warren::transact, work), work -> repeat(round, this::transact, work));
    }

    private void transact(Sql.Work<?> work) throws SQLException {
        try (var connection = pool.getConnection()) {
            requireUnchanged(connection, work);
        }
    }

    /** Runs the application's own transaction, on a connection that Warren has probably used before. */
    private void requireUnchanged(Connection connection, Sql.Work<?> work) throws SQLException {
        assertThat(connection.unwrap(BaseConnection.class).getTransactionState())
                .as("the transaction of a pooled connection")
                .isEqualTo(TransactionState.IDLE);
        assertThat(connection.getAutoCommit())
                .as("auto-commit of a pooled connection")
                .isEqualTo(combination.pool() != Pool.HIKARI_NO_AUTO_COMMIT);
        assertThat(connection.getNetworkTimeout())
                .as("the network timeout of a pooled connection")
                .isZero();
        Workload.inOwnTransaction(connection, transaction -> {
            assertThat(Sql.select(transaction, SESSION, row -> row.text("session")))
                    .as("the session of a pooled connection")
                    .containsExactly("%s, %s, off, 0, 0, %s, shop"
                            .formatted(
                                    combination.schema(),
                                    combination.isolation(),
                                    combination.database() == Database.IDLE_TIMEOUTS ? "20s" : "0"));
            return work.in(transaction);
        });
    }

    /** Repeats a transaction after those errors that the application would also get without Warren. */
    private void repeat(Round round, Workload.Transactions transactions, Sql.Work<?> work) throws SQLException {
        var failure = new AtomicReference<SQLException>();
        Await.until(Await.LIMIT, () -> {
            try {
                transactions.run(work);
                failure.set(null);
                return true;
            } catch (SQLException e) {
                failure.set(e);
                return !isExpected(round, e);
            }
        });
        if (failure.get() != null) {
            throw failure.get();
        }
    }

    private boolean isExpected(Round round, SQLException failure) {
        boolean losesConnections = combination.database() == Database.IDLE_TIMEOUTS
                || round == Round.AFTER_FAULT
                        && List.of(Fault.SILENT_DATABASE, Fault.DATABASE_OUTAGE).contains(combination.fault());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String state = cause instanceof SQLException it ? String.valueOf(it.getSQLState()) : "";
            if (state.matches("08...|57P05|25P03") && losesConnections
                    || state.equals("53300") && combination.database() == Database.CONNECTION_LIMIT
                    || state.equals("40001") && combination.isolation().equals("serializable")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws Exception {
        try {
            warren.close();
        } finally {
            Pool.close(pool);
        }
    }
}
