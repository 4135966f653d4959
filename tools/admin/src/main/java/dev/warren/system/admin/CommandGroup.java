package dev.warren.system.admin;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ParameterException;

/** A command that only has subcommands. */
@Command(subcommands = HelpCommand.class)
abstract class CommandGroup extends WritingCommand {

    @Override
    public final Integer call() {
        List<String> names = spec.subcommands().keySet().stream()
                .filter(name -> !name.equals("help"))
                .toList();
        throw new ParameterException(
                spec.commandLine(),
                "Missing subcommand: " + String.join(", ", names).replaceFirst(", (\\S+)$", " or $1"));
    }
}
