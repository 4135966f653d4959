package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.extras.settings.Changeable;
import dev.warren.system.check.Limits;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SettingsCommandTest {

    @TempDir
    Path folder;

    private String run(String words) {
        var out = new StringWriter();
        new CommandLine(new SettingsCommand())
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    out.append(failure.getMessage());
                    return 1;
                })
                .execute(Stream.concat(
                                Stream.of(words.split(" ")),
                                Stream.of("--file", folder.resolve("file").toString()))
                        .toArray(String[]::new));
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set orders.credit-deadline 25h               | must be 1ms..1d but was 25h
            set orders.credit-deadline soon              | with its unit
            set orders.credit-deadline 999999999999999d  | SETTING_REFUSED
            set orders.open-limit 1.5                    | SETTING_REFUSED
            set edge.rate-limit.burst 0                  | must be 1..100000 but was 0
            set logger.levels.root LOUD                  | must be one of
            set logger.levels. INFO                      | name of a logger
            set messaging.prefetch 5                     | cannot be changed at runtime
            set logger.levels.root INFO --service nobody | UNKNOWN_SERVICE
            unset orders.open-limit                      | NOT_SET
            """)
    void what_is_refused_is_never_written(String command, String refusal) {
        assertThat(run(command)).contains(refusal);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void a_setting_is_accepted_only_for_a_service_that_has_it() {
        assertThat(run("set orders.credit-deadline 9s --service notification-service"))
                .contains("SETTING_REFUSED", "notification-service has no setting", "--service order-service");
        assertThat(folder).isEmptyDirectory();

        assertThat(run("set orders.credit-deadline 9s --service order-service")).contains("= 9s for order-service");
        assertThat(run("set edge.rate-limit.burst 9 --service user-service")).contains("= 9 for user-service");
    }

    @Test
    void who_changed_what_is_kept() {
        run("set orders.open-limit 7 --by ada --why sale");
        assertThat(run("list")).contains("orders.open-limit = 7");
        run("unset orders.open-limit --by bob");

        assertThat(run("list")).doesNotContain("=");
        assertThat(run("history")).containsSubsequence("= 7 for all, by ada", "sale", "unset for all, by bob");
    }

    @Test
    void a_check_allows_every_deadline_that_was_ever_set() {
        assertThat(ChangedLimits.of(folder.resolve("file"))).isEqualTo(Limits.DEFAULT);
        run("set orders.payment-deadline 1m");
        run("set orders.payment-deadline 30m");

        var limits = ChangedLimits.of(folder.resolve("file"));
        assertThat(limits.paymentDeadline()).hasMinutes(1);
        assertThat(limits.paymentDeadline().plus(limits.slack())).hasMinutes(31);
    }

    @Test
    void the_manual_marks_all_that_can_change() throws IOException {
        List<String> marked = Files.readAllLines(Path.of("../../docs/reference/configuration.md")).stream()
                .filter(row -> row.contains("| **Live.** "))
                .map(row -> row.split("`", -1)[1])
                .toList();

        assertThat(marked).containsExactlyInAnyOrderElementsOf(Changeable.names());
    }
}
