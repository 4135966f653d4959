package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --against HEAD --running            | --against needs an isolated system
            --database-delay 2 --at-rest        | cannot be combined with --at-rest
            --phases proxy                      | --phases requires --against
            --against HEAD --phases rates,quick | saturated, rates or proxy but was 'quick'
            --setting fast                      | --setting must be live or engine but was 'fast'
            --against HEAD --runs 0             | --runs must be 1 or more
            --database-delay 1s                 | 0 to 20 milliseconds
            --database-delay 500                | but was '500'
            """)
    void bad_options_are_refused_before_anything_is_built_or_started(String options, String message) {
        var command = new BenchCommand();
        new CommandLine(command).parseArgs(options.split(" "));

        assertThatThrownBy(command::call).hasMessageContaining(message);
    }
}
