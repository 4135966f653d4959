package dev.warren.system.documents;

import java.util.ArrayList;
import java.util.Comparator;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The help of every command as one page. */
public final class CommandsPage {

    private static final String PREAMBLE = """
            # Commands

            Use this page to look up the commands of `./warren` and their options. Run the commands in the
            project's root directory. To read the same help in a terminal:

            ```sh
            ./warren help        # lists all commands
            ./warren help logs   # describes one command
            ```

            Wherever a command has an `--order` option, it accepts a full order ID or its last eight characters.

            This page is generated from the help texts by `./warren documents`.
            """;

    private CommandsPage() {}

    public static String text(CommandSpec warren) {
        var page = new StringBuilder(PREAMBLE);
        below(warren, page);
        return page.toString();
    }

    private static void below(CommandSpec parent, StringBuilder page) {
        parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(it -> !it.helpCommand())
                .sorted(Comparator.comparing(CommandSpec::name))
                .forEach(command -> {
                    describe(command, page);
                    below(command, page);
                });
    }

    private static void describe(CommandSpec command, StringBuilder page) {
        page.append("\n## %s\n\n%s\n"
                .formatted(
                        command.qualifiedName(),
                        String.join(" ", command.usageMessage().description())));
        var rows = new ArrayList<String>();
        command.positionalParameters().forEach(it -> rows.add(row(it.paramLabel(), it)));
        command.options().stream()
                .filter(it -> !it.usageHelp() && !it.hidden())
                .forEach(it ->
                        rows.add(row(it.longestName() + (it.arity().max() == 0 ? "" : " " + it.paramLabel()), it)));
        command.usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> rows.add("| exit code %s | %s |\n".formatted(code, meaning)));
        if (!rows.isEmpty()) {
            page.append("\n| Argument | Description |\n|---|---|\n").append(String.join("", rows));
        }
    }

    private static String row(String name, ArgSpec argument) {
        return "| `%s` | %s |\n".formatted(name.replace("|", "\\|"), String.join(" ", argument.description()));
    }
}
