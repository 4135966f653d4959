package dev.warren.minimal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs {@code src/test/program} with the jars that an application gets from this artifact. */
@Tag("slow")
class ModulePathIT {

    /** Both programs exit before the optimizing compiler pays off. */
    private static final String WITHOUT_C2 = "-XX:TieredStopAtLevel=1";

    @TempDir
    Path folder;

    @Test
    void no_dependency_is_added_unnoticed() throws IOException {
        assertThat(jars().split(File.pathSeparator)).hasSizeLessThanOrEqualTo(27);
    }

    @Test
    void a_modular_application_handles_an_event_without_extra_flags() throws Exception {
        String classes = folder.resolve("classes").toString();
        run(
                "javac",
                "-J" + WITHOUT_C2,
                "-p",
                jars(),
                "-d",
                classes,
                "src/test/program/module-info.java",
                "src/test/program/shop/Shop.java");

        var database = TestDatabase.fresh();
        try (var vhost = TestBroker.freshVhost()) {
            String output = run(
                    "java",
                    WITHOUT_C2,
                    "-p",
                    jars() + File.pathSeparator + classes,
                    "-m",
                    "shop/shop.Shop",
                    database.jdbcUrl(),
                    database.owner(),
                    database.password(),
                    vhost.amqpUri().toString());

            assertThat(output)
                    .contains("handled OrderPlaced[item=book, at=1970-01-01T00:00:00Z] in module dev.warren.messaging");
        }
    }

    private static String jars() throws IOException {
        return "target/warren-messaging-minimal.jar" + File.pathSeparator
                + Files.readString(Path.of("target/runtime-jars.txt"));
    }

    private String run(String tool, String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve(tool + ".log");
        String program = Path.of(System.getProperty("java.home"), "bin", tool).toString();
        var process = new ProcessBuilder(
                        Stream.concat(Stream.of(program), Stream.of(arguments)).toList())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean succeeded = process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
            assertThat(succeeded)
                    .as("%s succeeded; its output: %s", tool, Files.readString(output))
                    .isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
