package dev.warren.system.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.internal.system.Command;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Readers who leave without a word leave nothing behind, in the gateway or at the owner.
 *
 * <p>For a long run, pass {@code -Dwarren.readers=1000 -Dwarren.churn=PT10M}.
 */
@ExtendWith(SharedRig.class)
@Tag("slow")
class ComingAndGoingIT {

    private static final Logger log = LoggerFactory.getLogger(ComingAndGoingIT.class);
    private static final int READERS = Integer.getInteger("warren.readers", 60);
    private static final Duration TIME = Duration.parse(System.getProperty("warren.churn", "PT0S"));
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** The pools of database and client come and go by themselves. */
    private static final int SLACK = 20;

    private record Held(double files, double threads, double megabytes) {

        static Held by(ServiceProcess service) {
            var collected = Command.of(System.getProperty("java.home") + "/bin/jcmd", "" + service.pid(), "GC.run")
                    .run();
            assertThat(collected.succeeded()).as(collected.tail()).isTrue();
            return new Held(
                    service.metric("process_files_open_files.*"),
                    service.metric("jvm_threads_live_threads.*"),
                    service.metric("(jvm_gc_live_data_size_bytes|jvm_buffer_memory_used_bytes).*") / 1e6);
        }
    }

    @Test
    void connections_memory_and_threads_are_afterwards_as_before(Rig system) throws Exception {
        var gateway = system.service("payment-service");
        var owner = system.service("order-service");
        Callable<String> order = new Load(owner.edge())::place;
        order.call();
        round(gateway, owner, 4, order);
        var before = Map.of(gateway, Held.by(gateway), owner, Held.by(owner));

        int rounds = 0;
        for (long end = System.nanoTime() + TIME.toNanos(); rounds == 0 || System.nanoTime() < end; rounds++) {
            round(gateway, owner, READERS, order);
        }

        for (var service : before.keySet()) {
            Held then = before.get(service);
            Held now = Held.by(service);
            log.info("{} rounds of {} readers: {} had {} and has {}", rounds, READERS, service.name(), then, now);
            assertThat(now.files()).isPositive().isLessThan(then.files() + SLACK);
            assertThat(now.threads()).isPositive().isLessThan(then.threads() + SLACK);
            // The latest spans and events are kept, 8 MB of each.
            assertThat(now.megabytes()).isPositive().isLessThan(then.megabytes() + 24);
        }
    }

    private static void round(ServiceProcess gateway, ServiceProcess owner, int count, Callable<String> order)
            throws Exception {
        var readers = new HashMap<Transport.Reader, AutoCloseable>();
        for (int i = 0; i < count; i++) {
            var reader = new Transport.Reader();
            readers.put(reader, Transport.values()[i % 2].open(gateway.port(), "types=order.confirmed", null, reader));
        }
        await().atMost(LIMIT).until(() -> readers.keySet().stream().allMatch(it -> it.place.get() != null));
        String id = order.call();
        await().atMost(LIMIT)
                .during(TIME.dividedBy(100))
                .until(() ->
                        readers.keySet().stream().allMatch(it -> it.about(id).size() == 1));
        for (var connection : readers.values()) {
            connection.close();
        }
        await().atMost(LIMIT).until(() -> owner.metric("warren_feed_readers.*") == 0);
    }
}
