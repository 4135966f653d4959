package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.local.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the JVM when {@code awaitBroker} throws in {@code main}. */
@Tag("slow")
class FailedMainIT {

    @TempDir
    private Path folder;

    private Process program;

    @AfterEach
    void stopProgram() {
        program.destroyForcibly();
    }

    private Path run(String reaction) throws IOException {
        var tables = TestDatabase.fresh();
        var command = ChildJvm.command(Worker.class);
        command.addAll(List.of(tables.jdbcUrl(), tables.owner(), tables.password(), reaction));
        Path output = folder.resolve("output");
        program = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return output;
    }

    @Test
    void the_jvm_ends_if_main_dies_of_it() throws Exception {
        Path output = run("wrap");

        await().until(() -> !program.isAlive());

        assertThat(program.exitValue()).isOne();
        assertThat(output).content().contains("own handler: ", "did not start consuming");
    }

    @Test
    void the_jvm_keeps_running_if_main_catches_it() throws Exception {
        Path output = run("catch");

        await().until(() -> Files.readString(output).contains("caught"));

        assertThat(program.waitFor(2, TimeUnit.SECONDS)).isFalse();
    }

    static final class Worker {

        private Worker() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler((thread, e) -> System.out.println("own handler: " + e));
            var database = new HikariDataSource();
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            var broker = new ConnectionFactory();
            broker.setHost("127.0.0.1");
            broker.setSocketConfigurator(socket -> {
                throw new IOException("the broker is down");
            });
            Warren warren = Warren.service("worker")
                    .database(database)
                    .broker(broker)
                    .on(Job.class, (job, transaction) -> {})
                    .start();
            try {
                warren.awaitBroker(Duration.ofMillis(100));
            } catch (IllegalStateException e) {
                if (arguments[3].equals("wrap")) {
                    throw new IllegalArgumentException(e);
                }
                System.out.println("caught");
            }
        }
    }
}
