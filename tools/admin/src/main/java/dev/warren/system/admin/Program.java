package dev.warren.system.admin;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.ToolsContainer;
import dev.warren.system.text.TerminalWriter;
import dev.warren.system.text.Typed;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command line with its help, its converters and its error messages. A subclass chooses the commands. */
@Command(
        name = "warren",
        description = "Run and operate Warren, an event-driven order system on RabbitMQ.",
        synopsisSubcommandLabel = "COMMAND")
public abstract class Program {

    /** Returns the commands that can run without the others. */
    protected abstract List<Class<?>> commands();

    /** Adds the commands that need the complete command line, or that only its help lists. */
    protected void addOthers(CommandLine warren) {}

    /** Returns what is appended to the message of a failure. */
    protected String remedy(LocalException failure) {
        return "";
    }

    /** Must be called before anything logs. */
    protected static void setSystemProperties() {
        if (ToolsContainer.current().isPresent()) {
            // As the warren script does. A service's configuration would mix log lines into the output.
            System.setProperty("logback.configurationFile", "launcher-logback.xml");
        }
        // Picocli would search every jar for Groovy.
        System.setProperty("picocli.disable.closures", "true");
    }

    /** Contains only the command that the arguments name, if any, because reading all takes longer than running most. */
    protected final CommandLine commandLineFor(String... arguments) {
        var warren = new CommandLine(this);
        commands().stream()
                .filter(it -> arguments.length > 0
                        && it.getAnnotation(Command.class).name().equals(arguments[0]))
                .filter(_ -> isOffered(arguments[0]))
                .findFirst()
                .ifPresentOrElse(warren::addSubcommand, () -> addAll(warren));
        return configure(warren);
    }

    private void addAll(CommandLine warren) {
        commands().forEach(warren::addSubcommand);
        addOthers(warren);
        warren.addSubcommand(new Help());
        List.copyOf(warren.getSubcommands().keySet()).stream()
                .filter(name -> !isOffered(name))
                .forEach(warren.getCommandSpec()::removeSubcommand);
    }

    private static boolean isOffered(String command) {
        return ToolsContainer.current().map(tools -> tools.offers(command)).orElse(true);
    }

    private CommandLine configure(CommandLine warren) {
        withHelp(warren);
        // Picocli's own writer hides the errors of System.out, by which a command notices that its pipe is closed.
        warren.setOut(new PrintWriter(System.out, true, Charset.defaultCharset()));
        warren.registerConverter(UUID.class, Typed::id).registerConverter(Instant.class, Typed::time);
        var usual = warren.getParameterExceptionHandler();
        warren.setParameterExceptionHandler((wrong, arguments) -> {
            // For the types that it knows, picocli names their classes.
            String plain = String.valueOf(wrong.getMessage())
                    .replaceFirst("cannot convert ('.*') to .*?\\(java[\\w.]+: (.*)\\)", "$1: $2");
            return usual.handleParseException(
                    plain.equals(wrong.getMessage()) ? wrong : new ParameterException(wrong.getCommandLine(), plain),
                    arguments);
        });
        return warren.setExecutionExceptionHandler((failure, command, parsed) -> {
            var err = new TerminalWriter(command.getErr());
            if (failure instanceof LocalException expected) {
                err.println(withContainerHint(expected.getMessage() + remedy(expected)));
            } else if (failure instanceof ConnectException || failure.getCause() instanceof ConnectException) {
                err.println(
                        withContainerHint("NOT_REACHED: a Warren component is unreachable. Run ./warren status to see"
                                + " which one, and ./warren up to start it."));
            } else {
                err.println("FAILED: " + Failures.describe(failure) + kept(failure));
            }
            return 1;
        });
    }

    private static String withContainerHint(String message) {
        return ToolsContainer.current().isPresent() && message.contains("./warren")
                ? message + " (With containers, use Compose's ps and up for status and up, and tools for ./warren.)"
                : message;
    }

    /** Keeps the stack trace for a bug report. */
    private static String kept(Exception failure) {
        try {
            Path file = Files.createTempFile("warren-failure-", ".txt");
            try (var trace = new PrintWriter(Files.newBufferedWriter(file))) {
                failure.printStackTrace(trace);
            }
            return " (stack trace: " + file + ")";
        } catch (IOException e) {
            return "";
        }
    }

    /** Makes every command accept {@code --help}, in addition to {@code help COMMAND}. */
    private static void withHelp(CommandLine command) {
        if (!(command.getCommand() instanceof HelpCommand)) {
            command.getCommandSpec()
                    .addOption(OptionSpec.builder("-h", "--help")
                            .usageHelp(true)
                            .description("Show this help and exit.")
                            .build());
            command.getSubcommands().values().forEach(Program::withHelp);
        }
    }

    /** Picocli's help command reads only the first argument. */
    @Command(
            name = "help",
            helpCommand = true,
            description = "Show the help for a command, for example: help listener add.")
    static final class Help implements Runnable {
        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "COMMAND")
        private List<String> words = List.of();

        @Override
        public void run() {
            CommandLine command = spec.parent().commandLine();
            for (String word : words) {
                CommandLine below = command.getSubcommands().get(word);
                if (below == null) {
                    throw new ParameterException(command, "Unknown subcommand '" + word + "'.");
                }
                command = below;
            }
            command.usage(spec.commandLine().getOut());
        }
    }
}
