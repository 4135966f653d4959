package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a command cannot do, or does not understand, it says at once. Nothing runs in the folder of this module. */
@Tag("slow")
class RefusalsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    bench --running                                                    | NOT_RUNNING: not running: broker, database,
                    bench --running --perf-test-seconds 2                              | BAD_OPTION: --perf-test-seconds must be 3 or more but was 2
                    chaos --handlers --orders 50                                       | BAD_OPTION: --handlers takes only --seed but got --orders
                    check                                                              | NOT_RUNNING: not running: broker, database,
                    topology --write /no/such/folder/file                              | FAILED: no such file: /no/such/folder/file
            listener list                                                      | NOT_RUNNING: not running: broker.
            dead-letters list --service nobody                                 | UNKNOWN_SERVICE: --service must be one of order-service,
                    dead-letters redrive --all --service order-service                 | NOT_RUNNING: not running: order-service.
                    replay --from 2026-11-21T08:00:00Z --to-queue order-service.events | NOT_RUNNING: not running: broker.
                    watch                                                              | NOT_RUNNING: not running: order-service.
                    """)
    void what_cannot_be_done_is_refused_in_one_line(String command, String refusal) {
        assertThat(said(command, 1)).startsWith(refusal).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    dead-letters                                                | Missing subcommand: list, show, forecast, redrive or discard
                    listener                                                    | Missing subcommand: add, list, redrive or remove
                    dead-letters redrive                                        | Missing required argument
                    dead-letters show 7                                         | is not a valid id
                    replay                                                      | Missing required argument
                    replay --from 2026-11-21T08:00:00Z                          | --to-queue
                    replay flow.jsonl                                           | --to-queue
                    prices export --zone x                                      | option '--zone': 'x': Invalid ID
            replay flow.jsonl --from 2026-11-21T08:00:00Z --dry-run     | mutually exclusive
                    replay --from yesterday --to-queue order-service.events     | yesterday
                    """)
    void what_makes_no_sense_is_explained(String command, String complaint) {
        assertThat(said(command, 2)).contains(complaint);
    }

    @Test
    void help_goes_down_to_the_command_that_is_named() {
        var help = new StringWriter();
        Launcher.commandLine().setOut(new PrintWriter(help)).execute("help", "listener", "add");

        assertThat(help.toString()).contains("--events");
        assertThat(said("help listener nothing", 2)).contains("'nothing'");
    }

    private static String said(String command, int code) {
        var said = new StringWriter();
        assertThat(Launcher.commandLine().setErr(new PrintWriter(said)).execute(command.split(" +")))
                .isEqualTo(code);
        return said.toString();
    }
}
