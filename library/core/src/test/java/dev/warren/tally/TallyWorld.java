package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.management.ManagementApi;
import dev.warren.messaging.PublishedEvent;
import dev.warren.tally.TallyEvent.Asked;
import dev.warren.tally.TallyService.Setup;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A vhost, a database and somebody who asks and keeps account of it, so that at the end the world can be compared with what was
 * asked. Used by one test thread.
 */
public final class TallyWorld implements AutoCloseable {

    static final String ASKED = "asker.asked.v1";
    static final String COUNTED = "tally.counted.v1";
    private static final Participant ASKER = new Participant("asker-service", "asker", Set.of());

    private final EventMessages<TallyEvent> messages = new EventMessages<>(ASKER, TallyEvent.CONTRACT);
    private final AtomicLong sequence = new AtomicLong();
    private final Map<UUID, Long> expected = new ConcurrentHashMap<>();
    private final Runnable cleanup;
    private final Set<String> notInJournal;
    public final Infrastructure surroundings;
    public final ManagementApi admin;
    final Ledger books;
    final Wire wire;
    final Witness witness = new Witness(this);

    /** On the broker that all tests share. */
    public TallyWorld() {
        this(Migrated.withTallies());
    }

    public TallyWorld(TestDatabase database) {
        this(TestBroker.freshVhost(), database);
    }

    private TallyWorld(TestVhost vhost, TestDatabase database) {
        // Without a journal what is said can be unroutable.
        this(vhost.admin(), vhost.host(), vhost.port(), vhost.name(), Set.of(COUNTED), database, vhost::close);
    }

    /** On a broker that the test may stop. */
    TallyWorld(RabbitNode node) {
        this(node.admin(), "127.0.0.1", node.amqpPort(), node.vhost(), Set.of(), Migrated.withTallies(), () -> {});
    }

    private TallyWorld(
            ManagementApi admin,
            String host,
            int port,
            String vhost,
            Set<String> notInJournal,
            TestDatabase database,
            Runnable cleanup) {
        this.admin = admin;
        this.notInJournal = notInJournal;
        this.cleanup = cleanup;
        surroundings = new Infrastructure(
                host,
                port,
                vhost,
                admin.user(),
                admin.password(),
                admin.uri().toString(),
                Infrastructure.jdbcUrl(database));
        books = new Ledger(surroundings);
        wire = new Wire(surroundings);
        importDefinitions();
    }

    /** One at a time: the broker refuses an import that finds a user which another has just made. */
    void importDefinitions(Participant... joining) {
        var participants = new ArrayList<>(List.of(TallyService.TALLY, TallyService.WITNESS));
        participants.addAll(List.of(joining));
        synchronized (TallyWorld.class) {
            admin.importDefinitions(
                    Definitions.of(surroundings.vhost(), participants, Set.of(ASKED, COUNTED), notInJournal));
        }
    }

    /** Nobody hears any more what the tallies say, until the definitions are imported again. */
    void unbindWitness() {
        unbind("tally.events", TallyService.WITNESS.queue(), COUNTED);
    }

    void unbind(String exchange, String queue, String key) {
        admin.delete("bindings/%s/e/%s/q/%s/%s"
                .formatted(ManagementApi.encoded(surroundings.vhost()), exchange, queue, key));
    }

    TallyService service() {
        return service(Setup.usual());
    }

    TallyService service(Setup setup) {
        return new TallyService(surroundings, setup);
    }

    static UUID aTally() {
        return Generators.timeBasedEpochGenerator().generate();
    }

    Message asked(UUID tally, int amount) {
        return asked(tally, amount, SpanContext.getInvalid());
    }

    Message asked(UUID tally, int amount, SpanContext trace) {
        var at = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        return messages.write(
                new PublishedEvent(new Asked(tally, amount), sequence.incrementAndGet(), at), null, trace);
    }

    /** Asks, and remembers that it must be counted once. */
    void ask(UUID tally, int amount) {
        publish(asked(tally, amount));
        owe(tally, amount);
    }

    /** Asks for one more, so many times, of each in turn. */
    void askTimes(int times, UUID... tallies) {
        for (int i = 0; i < times; i++) {
            ask(tallies[i % tallies.length], 1);
        }
    }

    /** Gives a command, and remembers that it must be counted once. */
    void command(TallyService service, UUID tally, int amount) throws Exception {
        service.command(new TallyInput.Add(tally, amount));
        owe(tally, amount);
    }

    /** Something will be counted that was not asked through {@link #ask}. */
    void owe(UUID tally, long amount) {
        expected.merge(tally, amount, Long::sum);
    }

    void publish(Message message) {
        wire.publish(message.exchange(), message.routingKey(), message.properties(), message.body());
    }

    /** The totals that were said about a tally, in the order of hearing. */
    List<Long> totals(UUID tally) {
        return witness.about(tally).stream().map(Witness.Heard::total).toList();
    }

    void awaitCounted() {
        // Its tables may not be there yet.
        await().ignoreExceptions().untilAsserted(() -> assertThat(counted()).isEqualTo(asked()));
    }

    private Map<UUID, Long> asked() {
        return new TreeMap<>(expected);
    }

    private Map<UUID, Long> counted() {
        var counted = new TreeMap<UUID, Long>();
        expected.keySet().forEach(tally -> counted.put(tally, books.total(tally)));
        return counted;
    }

    /**
     * Everything asked is counted exactly once and said at least once: under one id per sequence, without a gap; and nothing is
     * left in the outbox.
     */
    void awaitAccountsInOrder() {
        awaitCounted();
        await().untilAsserted(() -> {
            assertThat(books.outbox()).as("rows in the outbox").isZero();
            expected.keySet().forEach(this::assertSaidWithoutGap);
        });
        assertThat(counted()).isEqualTo(asked());
    }

    private void assertSaidWithoutGap(UUID tally) {
        var ids = new TreeMap<Long, Set<String>>();
        witness.about(tally)
                .forEach(h -> ids.computeIfAbsent(h.sequence(), s -> ConcurrentHashMap.newKeySet())
                        .add(h.id()));
        long version = books.version(tally);
        assertThat(ids).as("sequences of %s", tally).hasSize((int) version);
        if (version > 0) {
            assertThat(ids.firstKey()).isEqualTo(1);
            assertThat(ids.lastKey()).isEqualTo(version);
        }
        assertThat(ids.values()).as("ids per sequence of %s", tally).allMatch(same -> same.size() == 1);
    }

    /** Once every consumer is gone, what was not acknowledged is back in the queue. */
    void assertQueueIsEmpty() {
        assertThat(wire.takeAll(TallyService.TALLY.queue()))
                .as("left in the queue")
                .isEmpty();
    }

    @Override
    public void close() {
        wire.close();
        books.close();
        cleanup.run();
    }
}
