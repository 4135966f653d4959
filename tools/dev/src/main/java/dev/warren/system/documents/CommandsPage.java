package dev.warren.system.documents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The help of every command as one page. */
public final class CommandsPage {

    private static final String PREAMBLE = """
            # Commands

            Run these commands in the project's root directory. To read the same help in a terminal:

            ```sh
            ./warren help        # lists all commands
            ./warren help logs   # describes one command
            ```

            Wherever a command has an `--order` option, it accepts a full order ID or its last eight characters.

            This page is generated from the help texts by `./warren documents`.
            """;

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
                .filter(it -> !it.helpCommand())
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
    }

    private static String row(String name, ArgSpec argument) {
        return "| `%s` | %s |\n".formatted(name.replace("|", "\\|"), String.join(" ", argument.description()));
    }
}
