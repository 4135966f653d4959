package dev.warren.system.commands;

import dev.warren.extras.settings.Change;
import dev.warren.extras.settings.Changeable;
import dev.warren.extras.settings.Changes;
import dev.warren.local.LocalException;
import dev.warren.messaging.Participant;
import dev.warren.system.launcher.Home;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Writes and reads the file of changes that the services follow; none of them has to run. */
@Command(
        name = "settings",
        description = "Change settings of all services while they run.",
        subcommands = HelpCommand.class)
public final class SettingsCommand extends WritingCommand {

    @Option(
            names = "--compose",
            scope = ScopeType.INHERIT,
            description = "Those of docker compose, not of ./warren up.")
    private boolean compose;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Those in this file, as for Kubernetes.")
    private @Nullable Path file;

    /** What is kept with a change. */
    static final class About {

        @Option(names = "--service", paramLabel = "NAME", description = "For this service alone.")
        private @Nullable String service;

        @Option(names = "--by", paramLabel = "WHO", description = "Who changes it (default: your login).")
        private String by = System.getProperty("user.name");

        @Option(names = "--why", paramLabel = "TEXT", description = "The reason, for the history.")
        private @Nullable String why;

        @Option(
                names = "--own",
                description = "Service or setting is your own, and unknown to this command: the service checks it.")
        private boolean own;
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "say which: list, set, unset or history");
    }

    @Command(name = "list", description = "Show what can be changed and what is; fails if the file has a bad line.")
    int list() throws IOException {
        var changes = Changes.read(file(), Changeable::check);
        out().println("can be changed: " + String.join(", ", Changeable.names()));
        return show(changes.current(), changes.refused());
    }

    @Command(name = "history", description = "Show who changed what, the oldest first.")
    int history() throws IOException {
        var changes = Changes.read(file(), Changeable::check);
        return show(changes.history(), changes.refused());
    }

    @Command(name = "set", description = "Change a setting; a bad value changes nothing.")
    int set(
            @Parameters(paramLabel = "SETTING") String setting,
            @Parameters(paramLabel = "VALUE") String value,
            @Mixin About about)
            throws IOException {
        return change(setting, value, about);
    }

    @Command(name = "unset", description = "Take a change back.")
    int unset(@Parameters(paramLabel = "SETTING") String setting, @Mixin About about) throws IOException {
        if (Changes.read(file(), Changeable::check).current().stream()
                .noneMatch(it -> it.setting().equals(setting) && Objects.equals(it.service(), about.service))) {
            throw new LocalException(
                    "NOT_SET",
                    "%s is not set for %s: ./warren settings list shows what is"
                            .formatted(setting, about.service == null ? "all" : about.service));
        }
        return change(setting, null, about);
    }

    private int change(String setting, @Nullable String value, About about) throws IOException {
        if (value != null && !about.own) {
            requireKnown(setting, about.service);
        }
        try {
            var change = new Change(
                    Instant.now().truncatedTo(ChronoUnit.SECONDS), about.by, about.service, setting, value, about.why);
            Changeable.check(change);
            Changes.append(file(), change);
            out().println(change);
            return 0;
        } catch (IllegalArgumentException e) {
            throw new LocalException("SETTING_REFUSED", e.getMessage() + "; nothing was changed", e);
        }
    }

    private static void requireKnown(String setting, @Nullable String service) {
        if (!Changeable.includes(setting)) {
            throw new LocalException(
                    "SETTING_REFUSED",
                    "%s is none of those that change while services run: %s"
                            .formatted(setting, String.join(", ", Changeable.names())));
        }
        var services =
                SystemTopology.PARTICIPANTS.stream().map(Participant::name).toList();
        if (service != null && !services.contains(service)) {
            throw new LocalException(
                    "UNKNOWN_SERVICE",
                    "--service must be one of %s but was %s; for one of your own add --own"
                            .formatted(String.join(", ", services), service));
        }
    }

    private int show(List<Change> changes, List<String> refused) {
        changes.forEach(
                it -> out().println(it + (Changeable.includes(it.setting()) ? "" : " (unknown to Warren's services)")));
        refused.forEach(err()::println);
        return refused.isEmpty() ? 0 : 1;
    }

    private Path file() {
        if (compose && file != null) {
            throw new LocalException(
                    "BAD_OPTION", "--compose and --file " + file + " each name a file: give one of them");
        }
        return file == null ? Home.here().settings(compose) : file;
    }
}
