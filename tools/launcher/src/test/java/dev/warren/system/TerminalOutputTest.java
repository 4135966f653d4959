package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class TerminalOutputTest {

    private static final String NAME = "A\u202EB\u2067C\u2028D\u009BE";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Command(name = "show")
    static final class Show extends WritingCommand {
        @Override
        public Integer call() {
            out().printf("\"%s\"%n", NAME);
            err().println(NAME);
            throw new LocalException("REFUSED", NAME);
        }
    }

    @Test
    void no_command_lets_a_name_reverse_or_break_a_line_and_json_keeps_its_value() throws IOException {
        CommandLine warren = Launcher.commandLine();
        run(
                warren.addSubcommand(new Show()).setExecutionExceptionHandler(warren.getExecutionExceptionHandler()),
                "show");

        assertThat(out.toString() + err).matches("\\p{ASCII}+");
        assertThat(err.toString().lines()).hasSize(2).allMatch(it -> it.contains("A\\u202eB"));
        assertThat(new ObjectMapper().readTree(out.toString()).asText()).isEqualTo(NAME);
    }

    @Test
    void a_price_list_that_is_written_to_a_file_keeps_its_skus(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("prices.csv"), "sku,amount,currency\nA\u202EB,1.00,EUR\n");

        run(Launcher.commandLine(), "prices", "import", "--dry-run", file.toString());

        assertThat(out.toString()).contains("A\u202EB");
    }

    private void run(CommandLine warren, String... arguments) {
        warren.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments);
    }
}
