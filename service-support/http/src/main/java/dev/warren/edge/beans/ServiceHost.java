package dev.warren.edge.beans;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.edge.support.ExpiringRows;
import dev.warren.events.ContractModule;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.internal.runtime.Hosting;
import dev.warren.internal.runtime.RunningService;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.requests.Formats;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Requires;
import io.opentelemetry.api.OpenTelemetry;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Gives a service's builder the database, the broker, the settings and the events of the shop, and gives the HTTP layer
 * what a {@link Warren} does not offer. Thread-safe once the service has started.
 */
@Singleton
@Requires(beans = DataSource.class)
public final class ServiceHost {

    private final Settings.Source settings;
    private final BrokerAccess broker;
    private final DataSource database;
    private final List<ExpiringRows> expiring;
    private final MeterRegistry meters;
    private final @Nullable OpenTelemetry telemetry;
    private final DatabaseClock clock;

    private boolean readsJournal;
    private Sql.@Nullable Work<List<String>> upgradeCheck;
    private volatile @Nullable RunningService service;

    ServiceHost(
            Settings.Source settings,
            BrokerAccess broker,
            DataSource database,
            List<ExpiringRows> expiring,
            MeterRegistry meters,
            @Nullable OpenTelemetry telemetry,
            DatabaseClock clock) {
        this.settings = settings;
        this.broker = broker;
        this.database = database;
        this.expiring = expiring;
        this.meters = meters;
        this.telemetry = telemetry;
        this.clock = clock;
    }

    /** Declares that the service serves events from the journal, so that it reports the journal's age. */
    public ServiceHost readingJournal() {
        readsJournal = true;
        return this;
    }

    /** Makes the service neither migrate nor become ready while the check returns a problem. */
    public ServiceHost checkingUpgrade(Sql.Work<List<String>> problems) {
        upgradeCheck = problems;
        return this;
    }

    /**
     * Returns the service's builder, ready for its request handlers and {@code start(decider, states)}. That start does
     * not wait for the database or the broker. Health reports what the service waits for, and commands fail with
     * {@link dev.warren.messaging.UnavailableException} until the tables are up to date.
     */
    public WarrenBuilder configure(ServiceDescription description) {
        WarrenBuilder builder = description
                .newBuilder()
                .database(database)
                .broker(broker.factory(), broker.nodes())
                .meterRegistry(meters);
        if (telemetry != null) {
            builder.tracing(telemetry);
        }
        if (upgradeCheck != null) {
            builder.unwrap(FrameworkHooks.class).checkBeforeMigrations(upgradeCheck);
        }
        builder.unwrap(FrameworkHooks.class)
                .host(new Hosting(
                        readsJournal ? description.participant().readingJournal() : description.participant(),
                        description.contract(),
                        new Formats(ContractModule.forEvents()),
                        settings,
                        clock,
                        expiring.stream().map(ExpiringRows::rows).toList(),
                        parts -> service = parts));
        return builder;
    }

    /** Returns whether the service has no work in progress and none due soon, so that a task may poll less often. */
    public boolean isIdle() {
        RunningService started = service;
        return started != null && started.path.isAtRest();
    }

    /** Blocks until the tables are up to date, however long the database is unavailable. */
    void awaitTables() throws InterruptedException {
        service().awaitTables();
    }

    /** Returns a reader for the journal with its own connection. The caller starts and closes it. */
    public JournalReader journal(StartPosition start, int prefetch, JournalListener receiver) {
        return service().journal(start, prefetch, receiver);
    }

    /**
     * Asks the broker how many messages are ready in a queue, and blocks until it replies.
     *
     * @throws IOException if the broker is unavailable, has no such queue, or hides it from this service's user
     */
    public long queueLength(String queue) throws IOException {
        Channel channel = service().path.links().consuming().channel();
        try {
            return channel.messageCount(queue);
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Opens a connection for one task. The caller closes it. */
    public Connection connect(String task) throws IOException, TimeoutException {
        return Connections.open(
                broker.factory(), null, broker.nodes(), participant().name() + " " + task);
    }

    /** Sends a message to the service's own queue, and blocks until the broker has confirmed it. */
    public void sendToSelf(BasicProperties properties, byte[] body, Duration timeout)
            throws IOException, TimeoutException, InterruptedException {
        try (var connection = connect("sends to itself");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.basicPublish(participant().ownExchange(), participant().queue(), properties, body);
            channel.waitForConfirmsOrDie(timeout.toMillis());
        }
    }

    public Participant participant() {
        return service().participant;
    }

    public Contract<?> contract() {
        return service().contract;
    }

    private RunningService service() {
        return Objects.requireNonNull(service, "The service has not been started");
    }
}
