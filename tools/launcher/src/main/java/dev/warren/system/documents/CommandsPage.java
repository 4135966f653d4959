package dev.warren.system.documents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The help of the commands for users, as one page. */
public final class CommandsPage {

    private static final String PREAMBLE = """
            # Commands

            Run these commands in the project's root directory. To read the same help in a terminal:

            ```sh
            ./warren help        # lists all commands
            ./warren help logs   # describes one command
            ```

            `./warren documents` generates this page from the help texts. It leaves out the commands that test,
            measure and release Warren itself, which `./warren help` describes.

            Wherever a command has an `--order` option, it accepts a full order ID or its last eight characters.

            If users' text has a character that could reverse or break a line, the commands print an escape such as
            `\\u202e`, so JSON output keeps its value. The CSV of the command `prices` is escaped only on a terminal.
            """;

    private static final Set<String> FOR_CONTRIBUTORS = Set.of(
            "bench", "chaos", "contest", "crash-matrix", "documents", "release", "simulate", "site", "test", "timings");

    private final StringBuilder page = new StringBuilder(PREAMBLE);

    /** The command under which each row of an option first appeared. */
    private final Map<String, String> describedUnder = new HashMap<>();

    private CommandsPage() {}

    public static String text(CommandSpec warren) {
        var commands = new CommandsPage();
        commands.below(warren);
        return commands.page.toString();
    }

    private void below(CommandSpec parent) {
        parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(it -> !it.helpCommand() && !FOR_CONTRIBUTORS.contains(it.name()))
                .sorted(Comparator.comparing(CommandSpec::name))
                .forEach(command -> {
                    describe(command);
                    below(command);
                });
    }

    private void describe(CommandSpec command) {
        page.append("\n## %s\n\n%s\n"
                .formatted(
                        command.qualifiedName(),
                        String.join(" ", command.usageMessage().description())));
        var rows = new ArrayList<String>();
        command.positionalParameters().forEach(it -> rows.add(row(it.paramLabel(), it)));
        var shared = new ArrayList<String>();
        for (var option : command.options()) {
            if (option.usageHelp() || option.hidden()) {
                continue;
            }
            String row =
                    row(option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel()), option);
            String earlier = describedUnder.putIfAbsent(row, command.qualifiedName("-"));
            if (earlier == null) {
                rows.add(row);
            } else {
                shared.add("[`%s`](#%s)".formatted(option.longestName(), earlier));
            }
        }
        command.usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> rows.add("| exit code %s | %s |\n".formatted(code, meaning)));
        if (!rows.isEmpty()) {
            page.append("\n| Argument | Description |\n|---|---|\n").append(String.join("", rows));
        }
        if (!shared.isEmpty()) {
            page.append("\nShared options: %s\n".formatted(String.join(", ", shared)));
        }
        String footer = footer(command);
        if (!footer.isEmpty()) {
            page.append("\n%s\n".formatted(footer));
        }
    }

    /** Picocli reads a footer as a format string. */
    private static String footer(CommandSpec command) {
        String format = String.join("\n", command.usageMessage().footer());
        return format.replace("%n", "\n").replace("%%", "%").strip();
    }

    private static String row(String name, ArgSpec argument) {
        return "| `%s` | %s |\n".formatted(name.replace("|", "\\|"), String.join(" ", argument.description()));
    }
}
