package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

@EnabledForJreRange(minVersion = 25)
@Tag("slow")
class AotCacheTest {
    private static final List<String> JVM_FLAGS = List.of("-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED");

    @TempDir
    Path folder;

    private AotCache cache;

    @BeforeEach
    void build() throws Exception {
        Files.createDirectory(folder.resolve("lib"));
        cache = new AotCache(folder.resolve("aot"), folder.resolve("stub.jar"));
        var classes = Path.of(
                Stub.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        String name = Stub.class.getName();
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(
                        System.out,
                        System.err,
                        "cfe",
                        cache.jar().toString(),
                        name,
                        "-C",
                        classes.toString(),
                        name.replace('.', '/') + ".class");
    }

    @Test
    void the_first_instance_records_and_all_start_from_the_cache_until_a_jar_changes() throws IOException {
        assertThat(cache.flags(false)).isEmpty();
        assertThat(run(cache.flags(true))).contains("running");
        assertThat(cache.isWritingRecording())
                .as("this JDK logs the text that ./warren down waits for")
                .isTrue();
        cache.create(JVM_FLAGS);

        assertThat(cache.hasRecording()).isFalse();
        assertThat(run(cache.flags(false), "-Xlog:class+load", "-XX:+PrintFlagsFinal"))
                .as("the cache provides classes, but no machine code, which another CPU may be unable to run")
                .anyMatch(line -> line.matches(".* AOTAdapterCaching += false .*"))
                .anyMatch(line -> line.endsWith(Stub.class.getName() + " source: shared objects file"));

        Files.writeString(folder.resolve("lib/added.jar"), "");
        assertThat(cache.flags(true)).contains("-XX:AOTMode=record");
        assertThat(cache.folder()).isEmptyDirectory();
    }

    @Test
    void an_incomplete_recording_is_reported_and_leaves_no_cache() throws IOException {
        Files.writeString(Path.of(cache.flags(true).get(1).split("=", 2)[1]), "killed while writing");

        assertThatThrownBy(() -> cache.create(JVM_FLAGS)).hasMessageStartingWith("CACHE_NOT_CREATED");
        assertThat(cache.flags(true)).contains("-XX:AOTMode=record");
    }

    private List<String> run(List<String> flags, String... more) {
        List<String> command = Jvm.command(JVM_FLAGS);
        command.addAll(flags);
        command.addAll(List.of(more));
        command.addAll(List.of("-jar", cache.jar().toString()));
        Command.Outcome outcome = new Command(command, Map.of()).run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
        return outcome.lines();
    }

    static final class Stub {
        public static void main(String[] arguments) {
            System.out.println("running");
        }
    }
}
