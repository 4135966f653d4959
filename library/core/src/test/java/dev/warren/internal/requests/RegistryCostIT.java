package dev.warren.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.registry.Profile;
import dev.warren.tally.TallyWorld;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What it costs an instance to know many others, and what a newcomer costs everybody. In short 100 others that beat
 * once a second; {@code -Dwarren.announcers=10,100,1000} measures those at the default interval, ten seconds each.
 *
 * <p>On two fully loaded virtual cores, with 10, 100 and 1,000 others, an instance used 4, 17 and 31 ms of CPU time per
 * second, and needed 1.2, 1.4 and 7.9 s to connect and discover them. The larger runs have more JIT warm-up.
 */
@Tag("slow")
class RegistryCostIT {

    private static final Logger log = LoggerFactory.getLogger(RegistryCostIT.class);

    private static final String ANNOUNCERS = System.getProperty("warren.announcers");
    private static final Duration INTERVAL = Duration.ofSeconds(ANNOUNCERS == null ? 1 : 5);
    private static final Duration MEASURED = INTERVAL.multipliedBy(2);

    @Test
    void an_instance_learns_of_all_others_and_a_newcomer_costs_no_heartbeat_more() throws Exception {
        var sizes = Stream.of((ANNOUNCERS == null ? "100" : ANNOUNCERS).split(","))
                .map(Integer::valueOf)
                .toList();
        try (var world = new TallyWorld()) {
            for (int size : sizes) {
                measure(world, size);
            }
        }
    }

    private static void measure(TallyWorld world, int size) throws Exception {
        try (var crowd = new Crowd(size, world)) {
            await().until(() -> crowd.said() >= size);
            long before = crowd.said();
            long joined = System.nanoTime();
            var listener = new Listener(world);
            await().until(() -> !listener.registry.instances().isEmpty());
            crowd.answer();
            await().pollDelay(Duration.ofMillis(10))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> listener.registry.instances().size() == size + 1);
            Duration full = Duration.ofNanos(System.nanoTime() - joined);
            long answers = crowd.said() - before;

            long cpu = listener.cpuNanos();
            long said = crowd.said();
            long begun = System.nanoTime();
            await().until(() -> System.nanoTime() - begun > MEASURED.toNanos());
            double seconds = (System.nanoTime() - begun) / 1e9;
            log.info(
                    "{} others: {} heartbeats/s, {} CPU-ms/s to listen; a newcomer knew all after {} ms and {} heartbeats",
                    size,
                    Math.round((crowd.said() - said) / seconds),
                    Math.round((listener.cpuNanos() - cpu) / 1e5 / seconds) / 10.0,
                    full.toMillis(),
                    answers);
            assertThat(listener.registry.instances()).as("still knows all").hasSize(size + 1);
            // Those that were due while it started up, and one of each because of it.
            assertThat(answers).isLessThan(2L * size + size * full.toMillis() / INTERVAL.toMillis());
            listener.close();
        }
    }

    /** Others that beat and answer newcomers, over one connection. */
    private static final class Crowd implements AutoCloseable {
        private final List<HeartbeatSender> members = new ArrayList<>();
        private final ReconnectingConnection link;

        Crowd(int size, TallyWorld world) {
            link = world.surroundings.link("crowd");
            link.start();
            var messages = new EventMessages<>(
                    new Participant("crowd", "registry", new RegistryContract().types()), new RegistryContract());
            for (int i = 0; i < size; i++) {
                var heartbeat = new Heartbeat(
                        UUID.randomUUID(),
                        "crowd-" + i % 10,
                        "127.0.0.1",
                        10_000 + i,
                        "1",
                        Instant.now(),
                        INTERVAL,
                        List.of("/crowd/{id}", "/crowd"),
                        Profile.UNKNOWN,
                        -1);
                var member = new HeartbeatSender(link, messages, Clock.systemUTC(), () -> {});
                member.start(() -> heartbeat);
                members.add(member);
            }
        }

        /** What everybody does who hears of somebody new. */
        void answer() {
            members.forEach(member -> member.hurry(HeartbeatRegistry.ANSWER_EACH.multipliedBy(members.size())));
        }

        long said() {
            return members.stream().mapToLong(HeartbeatSender::said).sum();
        }

        @Override
        public void close() throws InterruptedException {
            for (HeartbeatSender member : members) {
                member.stop();
            }
            link.close();
        }
    }

    /** A real instance, all of whose threads are in one group, so that their time can be told from the crowd's. */
    private static final class Listener {
        private final ThreadGroup group = new ThreadGroup("listener");
        private final BrokerConnections links;
        private final HeartbeatRegistry registry;

        Listener(TallyWorld world) {
            var made = new CompletableFuture<BrokerConnections>();
            var started = new CompletableFuture<HeartbeatRegistry>();
            Thread.ofPlatform().group(group).start(() -> {
                var all = new BrokerConnections(
                        world.surroundings.link("listener publishes"), world.surroundings.link("listener consumes"));
                all.publishing().start();
                all.consuming().start();
                made.complete(all);
                var configuration = new RegistryConfiguration(INTERVAL, INTERVAL.multipliedBy(3));
                var listening = new HeartbeatRegistry(
                        "listener", all, configuration, new SimpleMeterRegistry(), Clock.systemUTC());
                listening.start();
                listening.announce("127.0.0.1", 9999, "1", List.of());
                started.complete(listening);
            });
            links = made.join();
            registry = started.join();
        }

        long cpuNanos() {
            var threads = new Thread[group.activeCount() * 2];
            int count = group.enumerate(threads);
            return Arrays.stream(threads, 0, count)
                    .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
                    .filter(nanos -> nanos > 0)
                    .sum();
        }

        void close() throws InterruptedException {
            registry.close();
            links.publishing().close();
            links.consuming().close();
        }
    }
}
