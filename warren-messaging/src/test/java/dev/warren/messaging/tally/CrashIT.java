package dev.warren.messaging.tally;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A process dies; another goes on; nothing is lost and nothing is counted twice. The named points are for the crash matrix. */
class CrashIT {

    private final UUID[] tallies = Stream.generate(TallyWorld::aTally).limit(3).toArray(UUID[]::new);

    @AutoClose
    private final TallyWorld world = new TallyWorld();

    @Test
    void a_kill_at_any_moment_under_load_loses_nothing_and_counts_nothing_twice() throws Exception {
        long seed = System.nanoTime();
        var random = new Random(seed);
        ask(100);
        for (int kill = 1; kill <= 2; kill++) {
            int enough = world.witness.heard() + random.nextInt(1, 150);
            try (var killed = TallyProcess.start(world.surroundings)) {
                await("seed " + seed).atMost(Duration.ofSeconds(30)).until(() -> {
                    ask(20);
                    return world.witness.heard() >= enough;
                });
            }
        }
        try (var next = world.service().start()) {
            world.awaitAccountsInOrder();
        }
        world.assertQueueIsEmpty();
    }

    private void ask(int times) {
        for (int i = 0; i < times; i++) {
            world.ask(tallies[i % tallies.length], i + 1);
        }
    }
}
