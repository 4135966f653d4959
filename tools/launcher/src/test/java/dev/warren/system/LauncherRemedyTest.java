package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.errors.LocalException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LauncherRemedyTest {

    @ParameterizedTest
    @CsvSource({
        "BROKER_NOT_INSTALLED, WARREN_AMQP_URI",
        "DATABASE_PLATFORM,    WARREN_JDBC_URL_ORDERS",
        "DATABASE_VERSION,     ./warren up --fresh"
    })
    void the_launcher_adds_its_remedy_to_a_failure_of_the_test_kit(String code, String remedy) throws Exception {
        var errors = new StringWriter();
        CommandLine warren = Launcher.commandLine().setErr(new PrintWriter(errors));

        warren.getExecutionExceptionHandler()
                .handleExecutionException(new LocalException(code, "It failed."), warren, warren.parseArgs("up"));

        assertThat(errors.toString()).startsWith(code + ": It failed. ").contains(remedy);
    }
}
