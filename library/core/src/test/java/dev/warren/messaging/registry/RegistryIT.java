package dev.warren.messaging.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.requests.HeartbeatRegistry;
import dev.warren.messaging.registry.Instance.State;
import dev.warren.tally.Doorway;
import dev.warren.tally.Infrastructure;
import dev.warren.tally.TallyWorld;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RegistryIT {

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration EXPIRY = Duration.ofMillis(1500);

    /** No heartbeat is due and no instance expires while a test runs. */
    private static final RegistryConfiguration SLOW =
            new RegistryConfiguration(Duration.ofMinutes(10), Duration.ofHours(1));

    @AutoClose
    private static final TallyWorld world = new TallyWorld();

    private final List<Node> nodes = new ArrayList<>();
    private Doorway door;
    private Node tally;
    private Node witness;

    /** One instance with its connections. */
    private record Node(HeartbeatRegistry registry, BrokerConnections links) {

        /** Starts to listen, and announces nothing yet. */
        static Node start(
                Infrastructure surroundings, String service, RegistryConfiguration configuration, Clock clock) {
            var links = new BrokerConnections(
                    surroundings.link(service + " publishes"), surroundings.link(service + " consumes"));
            var registry = new HeartbeatRegistry(service, links, configuration, new SimpleMeterRegistry(), clock);
            links.publishing().start();
            links.consuming().start();
            registry.start();
            return new Node(registry, links);
        }

        void announce(String service, int port) {
            registry.announce("127.0.0.1", port, "1.0", List.of("/" + service));
        }

        List<String> sees(State state) {
            return registry.instances().stream()
                    .filter(instance -> instance.state() == state)
                    .map(Instance::service)
                    .toList();
        }

        void leave() throws InterruptedException {
            registry.close();
            links.publishing().close();
            links.consuming().close();
        }
    }

    @BeforeEach
    void twoThatSeeEachOther() {
        door = world.surroundings.brokerDoor();
        tally = node(world.surroundings, "tally-service", 8081);
        witness = node(world.surroundings.withBroker(door), "witness-service", 8082);
        await().untilAsserted(() -> {
            assertThat(tally.sees(State.UP)).containsExactly("tally-service", "witness-service");
            assertThat(witness.sees(State.UP)).containsExactly("tally-service", "witness-service");
        });
    }

    private Node node(Infrastructure surroundings, String service, int port) {
        return node(surroundings, service, port, Clock.systemUTC());
    }

    private Node node(Infrastructure surroundings, String service, int port, Clock clock) {
        var node = Node.start(surroundings, service, new RegistryConfiguration(INTERVAL, EXPIRY), clock);
        nodes.add(node);
        node.announce(service, port);
        return node;
    }

    /** Starts a node with the {@link #SLOW} settings, and returns when it can publish and sees the first two. */
    private Node slowNode(String service) {
        var node = Node.start(world.surroundings, service, SLOW, Clock.systemUTC());
        nodes.add(node);
        await().untilAsserted(() -> {
            assertThat(node.links().publishing().current()).isPresent();
            assertThat(node.sees(State.UP)).contains("tally-service", "witness-service");
        });
        return node;
    }

    @AfterEach
    void allLeave() throws InterruptedException {
        for (Node node : nodes) {
            node.leave();
        }
        door.close();
    }

    @Test
    void a_newcomer_is_answered_at_once_and_knows_where_everybody_is() {
        var quiet = slowNode("quiet-service");
        quiet.announce("quiet-service", 8084);
        await().until(() -> quiet.sees(State.UP).contains("quiet-service"));

        var late = slowNode("late-service");
        late.announce("late-service", 8083);

        // The next regular heartbeat of quiet-service is minutes away, so only its answer can make it known.
        await().untilAsserted(() -> assertThat(late.sees(State.UP))
                .containsExactly("late-service", "quiet-service", "tally-service", "witness-service"));
        assertThat(late.registry().instances()).extracting(Instance::port).containsExactly(8083, 8084, 8081, 8082);
        assertThat(late.registry().instances())
                .extracting(Instance::routes)
                .containsExactly(
                        List.of("/late-service"),
                        List.of("/quiet-service"),
                        List.of("/tally-service"),
                        List.of("/witness-service"));
    }

    /** Otherwise its next start would count as older than this one, and stay unheard. */
    @Test
    void an_instance_whose_clock_is_ahead_has_started_when_it_did_as_soon_as_the_time_is_known() throws Exception {
        var clock = new DatabaseClock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(20)));
        var ahead = node(world.surroundings, "ahead-service", 8084, clock);
        Instant soon = Instant.now().plus(Duration.ofMinutes(5));
        await().until(() -> started(ahead).filter(soon::isBefore).isPresent());

        try (var database = world.surroundings.database()) {
            clock.follow(database, () -> false);
            await().until(() -> started(ahead).filter(soon::isAfter).isPresent());
        } finally {
            clock.close();
        }
    }

    /** As another instance hears it. */
    private Optional<Instant> started(Node node) {
        return tally.registry().instances().stream()
                .filter(instance -> instance.id().equals(node.registry().id()))
                .map(Instance::startedAt)
                .findAny();
    }

    @Test
    void whoever_leaves_is_gone_at_once_and_stays_away() throws Exception {
        var observer = slowNode("observer-service").registry();
        witness.registry().close();
        // Silence alone would take an hour to remove it from this view.
        await().untilAsserted(() ->
                assertThat(observer.instances()).extracting(Instance::service).containsExactly("tally-service"));
        Instant gone = Instant.now();
        await().until(() -> {
            assertThat(observer.instances()).hasSize(1);
            return observer.instances().getFirst().lastSeen().isAfter(gone.plus(INTERVAL.multipliedBy(4)));
        });
    }

    @Test
    void whoever_dies_without_a_word_is_suspect_first_and_then_gone() {
        // In this view it stays suspect for an hour, so the test cannot miss that state.
        var observer = slowNode("observer-service");
        door.shut();
        await().untilAsserted(() -> assertThat(observer.sees(State.SUSPECT)).containsExactly("witness-service"));
        await().untilAsserted(() -> {
            assertThat(tally.sees(State.UP)).containsExactly("tally-service");
            assertThat(tally.sees(State.SUSPECT)).isEmpty();
        });
    }

    @Test
    void whoever_cannot_hear_forgets_nobody_and_is_back_by_itself() {
        door.shut();
        Instant deaf = Instant.now();
        await().until(() -> {
            assertThat(witness.registry().instances()).hasSize(2);
            return Instant.now().isAfter(deaf.plus(EXPIRY.multipliedBy(2)));
        });
        door.open();
        await().untilAsserted(() -> {
            assertThat(tally.sees(State.UP)).containsExactly("tally-service", "witness-service");
            assertThat(witness.sees(State.UP)).containsExactly("tally-service", "witness-service");
        });
    }
}
