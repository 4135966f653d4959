package dev.warren.local.internal.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BuildPostgresIT {

    /** Creates a database, prints its name, and exits when its input is closed. */
    public static final class TestJvm {
        public static void main(String[] arguments) throws IOException {
            System.out.println(TestDatabase.fresh().name());
            System.in.read();
        }
    }

    @Test
    void test_jvms_share_the_server_and_their_databases_are_dropped_after_they_exit() throws Exception {
        LocalPostgres server = TestDatabases.server();
        Process finished = startJvm(server);
        Process running = startJvm(server);
        try {
            String ofFinished = database(finished);
            String ofRunning = database(running);
            assertThat(exists(server, ofFinished)).isTrue();

            finished.getOutputStream().close();
            assertThat(finished.waitFor()).isZero();
            BuildPostgres.dropAbandoned(server);

            assertThat(exists(server, ofFinished)).isFalse();
            assertThat(exists(server, ofRunning)).isTrue();
        } finally {
            finished.destroy();
            running.destroy();
        }
    }

    private static Process startJvm(LocalPostgres server) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), TestJvm.class.getName());
        builder.environment().put(BuildPostgres.VARIABLE, server.folder().toString());
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static String database(Process jvm) {
        return jvm.inputReader(UTF_8)
                .lines()
                .filter(line -> line.startsWith("test_"))
                .findFirst()
                .orElseThrow();
    }

    private static boolean exists(LocalPostgres server, String name) throws SQLException {
        try (var connection = server.connectAsSuperuser("postgres");
                var select = connection.prepareStatement("select from pg_database where datname = ?")) {
            select.setString(1, name);
            return select.executeQuery().next();
        }
    }
}
