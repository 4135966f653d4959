package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheWriterTest {

    @TempDir
    Path project;

    @Test
    void a_test_run_ends_the_recording_and_the_next_start_records_again() throws Exception {
        Files.createDirectory(project.resolve("lib"));
        var cache = new AotCache(project.resolve("aot"), project.resolve("stub.jar"));
        Files.writeString(Path.of(cache.flags(true).get(1).split("=", 2)[1]), "still being written");
        testsRunIn(ProcessHandle.current().pid());
        Process recorder = new ProcessBuilder("sh", "-c", "read line", "-XX:AOTMode=record").start();
        try {
            var writer = Jvm.brief(
                    "-Dwarren.home=" + project,
                    "-cp",
                    System.getProperty("java.class.path"),
                    CacheWriter.class.getName(),
                    Long.toString(recorder.pid()),
                    cache.folder().toString(),
                    cache.jar().toString());

            var outcome = new Command(writer, Map.of()).run();

            assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
            assertThat(outcome.tail()).contains("because ./warren test is running");
            assertThat(recorder.onExit()).succeedsWithin(Await.LIMIT);
            assertThat(cache.flags(true)).contains("-XX:AOTMode=record");
        } finally {
            recorder.destroyForcibly();
        }
    }

    @Test
    void a_test_run_that_has_ended_is_ignored() throws Exception {
        var writer = new CacheWriter(new Home(project));
        assertThat(writer.testsAreRunning()).isFalse();

        testsRunIn(new ProcessBuilder("true").start().onExit().get().pid());

        assertThat(writer.testsAreRunning()).isFalse();
    }

    private void testsRunIn(long pid) {
        PrivateFile.write(project.resolve(".warren/test.pid"), pid + "\n");
    }
}
