package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.local.Await;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.TestNodes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** First of all, because a broker takes its time and the others need not wait for it. */
@Order(1)
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class BrokerRestartIT {

    private static final RabbitInstallation INSTALLATION =
            RabbitInstallation.find().orElseThrow();
    private static RabbitNode node;

    private final UUID[] tallies = Stream.generate(TallyWorld::aTally).limit(3).toArray(UUID[]::new);

    @BeforeAll
    static void aNode() {
        node = TestNodes.dedicated();
    }

    @AfterAll
    static void noNode() {
        node.kill();
    }

    @Test
    void a_broker_that_is_stopped_and_one_that_is_killed_under_load_lose_nothing() throws Exception {
        try (var world = new TallyWorld(node);
                var service = world.service().start().awaitWorking()) {
            restartUnderLoad(world, node::stop);
            restartUnderLoad(world, node::kill);
            await().until(service::works);
            world.awaitAccountsInOrder();
            assertThat(said(world))
                    .as("a broker that starts takes messages before its streams do")
                    .isNotEmpty()
                    .isSubsetOf(journal(world));
        }
    }

    /** The ids of all that the tallies have said. */
    private Set<String> said(TallyWorld world) {
        return Arrays.stream(tallies)
                .flatMap(tally -> world.witness.about(tally).stream())
                .map(Witness.Heard::id)
                .collect(Collectors.toSet());
    }

    private static Set<String> journal(TallyWorld world) throws Exception {
        var ids = new HashSet<String>();
        var end = new CompletableFuture<Set<String>>();
        var receiver = new JournalListener() {
            @Override
            public void accept(JournalEntry entry) {
                ids.add(entry.properties().getMessageId());
            }

            @Override
            public void caughtUp() {
                end.complete(Set.copyOf(ids));
            }
        };
        try (var reader =
                new JournalReader(world.surroundings.link("reads"), new StartPosition.First(), 500, receiver)) {
            reader.start();
            return end.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    @Test
    @Timeout(600)
    void a_broker_that_takes_no_messages_keeps_nobody_from_commands_nor_from_stopping() throws Exception {
        try (var world = new TallyWorld(node)) {
            try (var service = world.service().start().awaitWorking()) {
                allowMemory("1");
                await().until(() -> node.admin().get("nodes").at("/0/mem_alarm").asBoolean());
                world.command(service, tallies[0], 1);
                await().until(() -> !service.path.isPublishing());
                for (int i = 0; i < 50; i++) {
                    world.command(service, tallies[0], 1);
                }
            }
            assertThat(world.books.outbox()).isEqualTo(51);
            allowMemory("2GB");
            try (var next = world.service().start()) {
                world.awaitAccountsInOrder();
            }
        }
    }

    private static void allowMemory(String bytes) {
        node.control(INSTALLATION, "set_vm_memory_high_watermark", "absolute", bytes);
    }

    private void restartUnderLoad(TallyWorld world, Runnable stop) throws Exception {
        world.askTimes(100, tallies);
        var duringStop = askInBackground(world);
        stop.run();
        // Each message is repeated until it is confirmed, so these arrive as soon as the broker accepts connections.
        var duringStart = askInBackground(world);
        node.start(INSTALLATION);
        duringStop.get();
        duringStart.get();
        world.askTimes(50, tallies);
    }

    private CompletableFuture<Void> askInBackground(TallyWorld world) {
        return CompletableFuture.runAsync(() -> world.askTimes(150, tallies), Thread::startVirtualThread);
    }
}
