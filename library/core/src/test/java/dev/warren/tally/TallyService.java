package dev.warren.tally;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.runtime.Consumers;
import dev.warren.internal.runtime.Engine;
import dev.warren.internal.runtime.MessagePath;
import dev.warren.internal.support.Lifecycle;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Settings;
import dev.warren.local.Await;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Effects;
import dev.warren.messaging.database.Transactions;
import dev.warren.tally.TallyDecider.FindNumber;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One instance of the tally service on a real broker and a real database. */
final class TallyService implements AutoCloseable {

    static final Participant TALLY = new Participant("tally-service", "tally", Set.of("asker.asked.v1"));

    /** Hears what the tally says, so that tests can read its queue. */
    static final Participant WITNESS = new Participant("witness-service", "witness", Set.of("tally.counted.v1"));

    /** Says what the tally says under another name, and joins late. */
    static final Participant LATE = new Participant("late-service", "tally", TALLY.consumes()).catchingUp();

    /** Settings under which things happen soon. */
    private static final Map<String, Object> SOON = Map.of(
            "messaging.deadline-interval", Duration.ofMillis(100),
            "messaging.effect-concurrency", 16,
            "messaging.effect-backlog", 64,
            "messaging.probe-interval", Duration.ofMillis(300),
            "messaging.outbox.claim-age", Duration.ofSeconds(1),
            "messaging.outbox.confirm-timeout", Duration.ofSeconds(5));

    /** Without them, a start on a migrated database skips Flyway, which would be its most costly part. */
    static final String APPLICATION_SCRIPTS = "messaging.migrations.application-scripts";

    /** What a test may want to be different. */
    record Setup(
            Participant participant,
            Map<String, Object> settings,
            Effects<TallyInput, FindNumber> effects,
            Clock clock) {

        static Setup usual() {
            return new Setup(TALLY, SOON, TallyService::find, Clock.systemUTC()).with(APPLICATION_SCRIPTS, false);
        }

        Setup with(Participant other) {
            return new Setup(other, settings, effects, clock);
        }

        Setup with(String setting, Object value) {
            var more = new HashMap<>(settings);
            more.put(setting, value);
            return new Setup(participant, more, effects, clock);
        }

        /** Small ones have several instances share what there is. */
        Setup inBatches(int size, int prefetch) {
            return with("messaging.batch-size", size).with("messaging.prefetch", prefetch);
        }

        Setup with(Effects<TallyInput, FindNumber> other) {
            return new Setup(participant, settings, other, clock);
        }

        Setup with(Clock other) {
            return new Setup(participant, settings, effects, other);
        }
    }

    final MessagePath path;
    final Consumers consumers;
    private final Lifecycle lifecycle = new Lifecycle();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final BrokerConnections links;
    final HikariDataSource database;

    TallyService(Infrastructure surroundings, Setup setup) {
        var configuration = Settings.read(
                MessagingConfiguration.class, (name, type) -> setup.settings().get(name));
        database = surroundings.database();
        links = new BrokerConnections(surroundings.link("publishes"), surroundings.link("consumes"));
        var service = new DeciderService<>(
                setup.participant(),
                TallyEvent.CONTRACT,
                new TallyDecider(),
                new Tallies(),
                Optional.of(setup.effects()));
        var resources = new Resources(
                configuration,
                database,
                Transactions.of(database),
                links,
                surroundings.bindings(setup.participant(), configuration.bindingsInterval()),
                meters,
                new Machine.Real(setup.clock(), Tracing.none()));
        path = new MessagePath(setup.participant(), TallyEvent.CONTRACT, Optional.of(service), resources);
        consumers = new Consumers(path, Optional.empty());
    }

    /** The outside world knows one number. */
    private static TallyInput find(FindNumber effect) {
        return new TallyInput.NumberFound(effect.tally(), 42);
    }

    /** Starts and returns at once. */
    TallyService start() {
        links.publishing().start();
        links.consuming().start();
        Engine.startMessagePath(lifecycle, consumers, () -> {}, () -> {});
        return this;
    }

    /** Waits until it consumes, commits and publishes. */
    TallyService awaitWorking() {
        await().until(this::works);
        return this;
    }

    boolean works() {
        return consumers.consumerProblem() == null && path.databaseProblem() == null && path.isPublishing();
    }

    @SuppressWarnings("unchecked") // the path was created for the tallies
    Commands<TallyInput, Tally> commands() {
        return (Commands<TallyInput, Tally>) path.commands();
    }

    /** Gives a command and waits for the state that it leaves. */
    Tally command(TallyInput input) throws Exception {
        return commands().submit(input).get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    double metered(String name) {
        return meters.get(name).meter().measure().iterator().next().getValue();
    }

    double queued(String queue) {
        return meters.get("warren.queue.messages").tag("queue", queue).gauge().value();
    }

    @Override
    public void close() throws InterruptedException {
        lifecycle.stop();
        links.publishing().close();
        links.consuming().close();
        database.close();
    }
}
