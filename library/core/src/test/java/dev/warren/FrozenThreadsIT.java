package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends each thread of a busy service in turn, with a debugger. Either health reports the stall, or all work continues.
 * The long form uses the default threshold, and logs how long each report took.
 */
@Tag("slow")
@Order(2)
class FrozenThreadsIT {
    private static final Logger log = LoggerFactory.getLogger(FrozenThreadsIT.class);
    private static final Duration THRESHOLD = Duration.ofSeconds(Boolean.getBoolean("warren.long") ? 40 : 4);

    /** What health must report, by a pattern for the threads' names. */
    private static final Map<String, String> NEEDED = new LinkedHashMap<>();

    static {
        NEEDED.put("relay", "has been in the outbox");
        NEEDED.put("outbox-sweep", "has been in the outbox");
        NEEDED.put("workshop-consumes-.*", "queue workshop.events has not been handled");
        NEEDED.put("handlers-.*", "queue workshop.events has not been handled");
        NEEDED.put("handler-notes-.*", "queue workshop.handler.notes.events has not been handled");
        NEEDED.put("acknowledgements", "queue workshop.events has not been handled");
        NEEDED.put("settlement", "queue workshop.events has not been handled");
        NEEDED.put("dead-letters", "queue workshop.events.dead has not been handled");
        NEEDED.put("batches", "deadline");
        NEEDED.put("deadline-barrier", "a deadline has been overdue");
        NEEDED.put("repeats", "recurring events have not been scheduled");
        NEEDED.put("pauses", "the pauses of handlers have not been read");
        NEEDED.put("queue-depths", "the broker has not reported the depth");
        NEEDED.put("progress", "progress could not be measured");
        NEEDED.put("AMQP Connection.*", "has been in the outbox");
    }

    /** They are needed only to reconnect. */
    private static final String RECONNECTING = "link-.*|listener-.*";

    /** They only observe or repair, or another thread takes over. */
    private static final String DISPENSABLE = "publisher|heartbeat|clock|cleaning|handler-timer|retry-queues"
            + "|held-events|workshop-publishes-.*|socket-watchdog|database-watchdog|policies|journal-age|recovery"
            + "|unconsumed-queues|instances|table-indexes|warren-keep-alive|retry-gauges|stranded-retries";

    private static final String NOT_THE_ENGINE = "main|application|HikariPool.*|pool-.*|PostgreSQL.*|ForkJoinPool.*"
            + "|HttpClient.*|VirtualThread.*|Common-Cleaner|Cleaner.*|.*-Poller|logback.*";

    @AutoClose
    private final Workshop shop = new Workshop();

    @TempDir
    private Path folder;

    FrozenThreadsIT() throws SQLException {}

    @Test
    void each_frozen_thread_is_reported_or_not_needed() throws Exception {
        Process service = start();
        try {
            VirtualMachine debugged = attach();
            await().until(() -> Files.exists(folder.resolve("health")));
            awaitNextRound();
            String known = String.join("|", NEEDED.keySet()) + "|" + RECONNECTING + "|" + DISPENSABLE;
            assertThat(threads(debugged, ".*").map(ThreadReference::name))
                    .as("threads that this test does not freeze")
                    .allMatch(name -> name.matches(known + "|" + NOT_THE_ENGINE));

            for (var needed : NEEDED.entrySet()) {
                whileFrozen(debugged, needed.getKey(), () -> awaitReport(needed.getKey(), needed.getValue()));
            }
            // A thread that is frozen while it holds a lock stops others too.
            whileFrozen(debugged, DISPENSABLE, () -> {
                int round = lastRound() + 1;
                await().until(() -> isComplete(round) || progress().startsWith("stalled"));
            });
            whileFrozen(debugged, RECONNECTING, () -> {
                await().until(() -> shop.vhost.admin().closeConnections(shop.vhost.name()) > 1);
                awaitReport(RECONNECTING, "has been in the outbox");
            });
        } finally {
            service.destroyForcibly().waitFor();
        }
    }

    private interface Check {
        void run() throws Exception;
    }

    private void whileFrozen(VirtualMachine debugged, String pattern, Check check) throws Exception {
        await().alias("before " + pattern)
                .untilAsserted(() -> assertThat(progress()).startsWith("up"));
        List<ThreadReference> frozen = threads(debugged, pattern).toList();
        assertThat(frozen).as(pattern).isNotEmpty();
        frozen.forEach(ThreadReference::suspend);
        check.run();
        frozen.forEach(ThreadReference::resume);
        awaitNextRound();
    }

    private void awaitReport(String pattern, String expected) {
        long began = System.nanoTime();
        await().alias(pattern)
                .untilAsserted(
                        () -> assertThat(progress()).startsWith("stalled: ").contains(expected));
        log.info(
                "Frozen {}, reported after {} s",
                pattern,
                Duration.ofNanos(System.nanoTime() - began).toSeconds());
    }

    private void awaitNextRound() throws SQLException {
        int round = lastRound() + 1;
        await().until(() -> isComplete(round));
    }

    private int lastRound() throws SQLException {
        return shop.texts("select name from done where name like 'published %'").size();
    }

    private boolean isComplete(int round) throws SQLException {
        return shop.done()
                .containsAll(Stream.of("own ", "retried ", "delayed ", "step ")
                        .map(it -> it + round)
                        .toList());
    }

    private String progress() throws IOException {
        return Files.readString(folder.resolve("health"));
    }

    private static Stream<ThreadReference> threads(VirtualMachine debugged, String pattern) {
        return debugged.allThreads().stream()
                .filter(it ->
                        it.threadGroup() != null && it.threadGroup().name().equals("main"))
                .filter(it -> it.name().matches(pattern));
    }

    private Process start() throws IOException {
        return new ProcessBuilder(Jvm.brief(
                        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BusyService.class.getName(),
                        shop.database.getJdbcUrl(),
                        shop.database.getUsername(),
                        shop.database.getPassword(),
                        shop.vhost.amqpUri().toString(),
                        THRESHOLD.toString(),
                        folder.resolve("health").toString()))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private VirtualMachine attach() throws Exception {
        String listening = await().until(() -> Files.readString(folder.resolve("log")), it -> it.contains("\n"));
        var connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(it -> it.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(listening.replaceFirst("(?s).*?address: (\\d+).*", "$1"));
        return connector.attach(arguments);
    }
}
