package dev.warren.system.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.ProcessLauncher;
import dev.warren.system.rig.Site.Extras;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ServiceProcessTest {

    private static final int TERMINATED = 143;

    @TempDir
    private Path folder;

    private ServiceProcess service;

    @BeforeEach
    void create() throws Exception {
        var classes = Path.of(
                Stub.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        var program = new Program("stub", flags -> {
            var command = Jvm.command(flags);
            // A JVM writes no CDS archive with a class folder on its class path, so the stub comes from a jar.
            command.addAll(List.of("-cp", jarOfStub(classes).toString(), Stub.class.getName()));
            return ProcessLauncher.of(command);
        });
        service = new ServiceProcess(program, folder.resolve("stub.log"), Map.of(), Optional.empty());
    }

    private Path jarOfStub(Path classes) {
        Path jar = folder.resolve("stub.jar");
        String stub = Stub.class.getName().replace('.', '/') + ".class";
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), stub);
        return jar;
    }

    @AfterEach
    void end() {
        service.abandon();
    }

    @Test
    void a_process_that_hangs_in_its_shutdown_is_killed_and_reported_with_its_threads_and_its_log() {
        launchAndTerminate("-Dhangs=true");
        awaitLog("closing");

        assertThatThrownBy(() -> service.stop(Duration.ZERO))
                .hasMessageContainingAll("SERVICE_NOT_STOPPED", "closing", "Stub.close(", "\"worker\" virtual");
        assertThat(service.isAlive()).isFalse();
    }

    @Test
    void writing_the_cds_archive_does_not_count_against_the_stop_limit() {
        Path archive = folder.resolve("stub.jsa");
        launchAndTerminate("-XX:ArchiveClassesAtExit=" + archive);
        await().pollDelay(Duration.ofMillis(10))
                .pollInterval(Duration.ofMillis(10))
                .until(service::hasBegunCdsDump);

        service.stop(Duration.ZERO);

        assertThat(service.awaitExit(Duration.ZERO)).isEqualTo(TERMINATED);
        assertThat(archive).exists();
    }

    @Test
    void a_process_that_exits_during_its_startup_ends_the_wait() {
        service.launch(Extras.flags("-XX:NoSuchFlag"));

        assertThatThrownBy(service::awaitReady).hasMessageContainingAll("SERVICE_NOT_READY", "exited during startup");
    }

    private void launchAndTerminate(String flag) {
        service.launch(Extras.flags(flag));
        awaitLog("started");
        ProcessHandle.of(service.pid()).orElseThrow().destroy();
    }

    private void awaitLog(String line) {
        await().until(() -> Files.readAllLines(service.log()).contains(line));
    }

    /** Runs until it is terminated. */
    static final class Stub {
        private static final Semaphore NEVER = new Semaphore(0);

        public static void main(String[] arguments) {
            Runtime.getRuntime().addShutdownHook(new Thread(Stub::close));
            Thread.ofVirtual().name("worker").start(NEVER::acquireUninterruptibly);
            System.out.println("started");
            NEVER.acquireUninterruptibly();
        }

        private static void close() {
            System.out.println("closing");
            if (Boolean.getBoolean("hangs")) {
                NEVER.acquireUninterruptibly();
            }
        }
    }
}
