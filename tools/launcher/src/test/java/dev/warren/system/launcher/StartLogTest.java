package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartLogTest {

    private static final String EARLIER_START = "java.lang.IllegalStateException: an earlier failure\n";
    private static final String FRAMES =
            "\tat io.micronaut.context.DefaultBeanContext.start(DefaultBeanContext.java:1)\n".repeat(80);

    @TempDir
    Path folder;

    @Test
    void of_a_java_trace_only_the_messages_and_the_first_own_frame_remain() throws IOException {
        assertThat(cause("2027-01-03 10:00:00,100 INFO  Flyway  - Migrating\n"
                        + "2027-01-03 10:00:00,200 ERROR Micronaut  - Error starting Micronaut server\n"
                        + FRAMES
                        + "Caused by: org.postgresql.util.PSQLException: ERROR: relation \"ponits\" does not exist\n"
                        + "\tat org.postgresql.Driver.run(Driver.java:1)\n"
                        + "\tat com.example.points.Points.load(Points.java:12)\n"
                        + "\tat com.example.points.Application.main(Application.java:8)\n"
                        + FRAMES
                        + "\t... 31 common frames omitted\n"))
                .isEqualTo("\n  ERROR Micronaut  - Error starting Micronaut server"
                        + "\n  Caused by: org.postgresql.util.PSQLException: ERROR: relation \"ponits\" does not exist"
                        + "\n  \tat com.example.points.Points.load(Points.java:12)");
    }

    @Test
    void springs_analysis_is_shown_despite_its_shutdown_messages() throws IOException {
        assertThat(cause("APPLICATION FAILED TO START\n\nDescription:\n\nOrders required a bean of type 'Tax'\n"
                        + "2027-01-03T10:00:00.300Z  INFO 7 --- [shop] [main] HikariDataSource : Shutdown\n"
                                .repeat(40)))
                .contains("required a bean of type 'Tax'")
                .doesNotContain("Shutdown");
    }

    @Test
    void the_errors_of_node_and_python_keep_their_location() throws IOException {
        assertThat(cause("ReferenceError: chanel is not defined\n    at start (file:///stock/stock.js:7:3)\n"
                        + "    at ModuleJob.run (node:internal/modules/esm/module_job:325:25)\n".repeat(40)))
                .isEqualTo("\n  ReferenceError: chanel is not defined\n      at start (file:///stock/stock.js:7:3)");
        assertThat(cause("Traceback (most recent call last):\n  File \"stock.py\", line 3, in <module>\n"
                        + "    import pikka\nModuleNotFoundError: No module named 'pikka'\n"))
                .contains("line 3", "No module named 'pikka'");
    }

    @Test
    void a_service_that_retries_shows_each_warning_once() throws IOException {
        String retry =
                "2027-01-03 10:00:0%1$s,100 WARN  Preparation - relation missing\n2027-01-03 10:00:0%1$s,200 INFO  Pool - Started\n";

        assertThat(cause(retry.formatted(1) + retry.formatted(2)))
                .isEqualTo("\n  WARN  Preparation - relation missing");
        assertThat(StartLog.warnings(folder.resolve("points.log"), 0).strip())
                .isEqualTo("WARN  Preparation - relation missing");
    }

    @Test
    void an_earlier_start_is_never_the_cause() throws IOException {
        assertThat(cause("")).isEqualTo(" it printed nothing.");
        assertThat(cause("10:00:00.100 [main] INFO Main - Done\n"))
                .isEqualTo("\n  10:00:00.100 [main] INFO Main - Done");
    }

    private String cause(String output) throws IOException {
        return StartLog.cause(
                Files.writeString(folder.resolve("points.log"), EARLIER_START + output), EARLIER_START.length());
    }
}
