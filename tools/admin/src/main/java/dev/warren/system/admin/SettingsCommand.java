package dev.warren.system.admin;

import dev.warren.extras.settings.Change;
import dev.warren.extras.settings.Changeable;
import dev.warren.extras.settings.Changes;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.Project;
import dev.warren.system.shop.ToolsContainer;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Reads and writes the file of live settings. No service has to be running. */
@Command(
        name = "settings",
        description = "View and change service settings at runtime, without a restart.",
        footer = {
            "%nA value for one service overrides a value for all services. To remove it, give unset the same"
                    + " --service.",
            "%nThe changes are lines in the file that the services' WARREN_SETTINGS_FILE names. For ./warren up,"
                    + " it is .warren/settings.jsonl, which is deleted with the local data. For Compose, it is"
                    + " deploy/docker/settings/settings.jsonl, which the user with the ID 10001 must be able to read."
                    + " On one server, it is production/live-settings/settings.jsonl.",
            "%nOn Kubernetes, change a local file named settings.jsonl with --file, and keep it in version"
                    + " control, because an outdated copy undoes newer changes. Pods typically see a change within two"
                    + " minutes after you apply the file:",
            "%n    kubectl create configmap live-settings --from-file settings.jsonl \\",
            "      --dry-run=client -o yaml | kubectl -n warren apply -f -",
            "%nA service skips an invalid line, and logs SETTING_REFUSED. It silently ignores a misspelled setting"
                    + " that --own has set for all services. While it cannot read the file, it keeps its current"
                    + " values. If the file is deleted, the startup configuration applies again. Anyone who can write"
                    + " to the file can alter its history, so it is no audit log."
        })
public final class SettingsCommand extends CommandGroup {

    @Option(
            names = "--compose",
            scope = ScopeType.INHERIT,
            description = "Use the settings of the Docker Compose system instead of the one started by ./warren up.")
    private boolean compose;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Use this settings file, for example for a Kubernetes deployment.")
    private @Nullable Path file;

    /** The details that are stored with a change. */
    static final class About {

        @Option(
                names = "--service",
                paramLabel = "NAME",
                description = "Apply to this service only (default: all services).")
        private @Nullable String service;

        @Option(
                names = "--by",
                paramLabel = "WHO",
                description =
                        "The author of the change, stored in the history (default: your operating system user name).")
        private String by = System.getProperty("user.name");

        @Option(names = "--why", paramLabel = "TEXT", description = "The reason for the change, stored in the history.")
        private @Nullable String why;

        @Option(
                names = "--own",
                description = "Accept a custom service or setting that this command does not know. The service"
                        + " validates the value.")
        private boolean own;
    }

    @Command(
            name = "list",
            description = "List the settings that can be changed and the current overrides. Fails if the settings file"
                    + " has an invalid line.")
    int list() throws IOException {
        var changes = Changes.read(file(), Changeable::check);
        out().println("Settings that can be changed at runtime: " + String.join(", ", Changeable.names()));
        return show(changes.current(), changes.refused());
    }

    @Command(name = "history", description = "Show the history of changes with their authors, oldest first.")
    int history() throws IOException {
        var changes = Changes.read(file(), Changeable::check);
        return show(changes.history(), changes.refused());
    }

    @Command(name = "set", description = "Override a setting. An invalid value is rejected.")
    int set(
            @Parameters(paramLabel = "SETTING", description = "The setting name, as shown by settings list.")
                    String setting,
            @Parameters(paramLabel = "VALUE", description = "The new value.") String value,
            @Mixin About about)
            throws IOException {
        return change(setting, value, about);
    }

    @Command(name = "unset", description = "Remove the override of a setting.")
    int unset(
            @Parameters(paramLabel = "SETTING", description = "The setting name, as shown by settings list.")
                    String setting,
            @Mixin About about)
            throws IOException {
        if (Changes.read(file(), Changeable::check).current().stream()
                .noneMatch(it -> it.setting().equals(setting) && Objects.equals(it.service(), about.service))) {
            throw new LocalException(
                    "NOT_SET",
                    "%s has no override for %s. To see the current overrides, run ./warren settings list"
                            .formatted(setting, about.service == null ? "all services" : about.service));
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
                    "%s cannot be changed at runtime. These settings can: %s"
                            .formatted(setting, String.join(", ", Changeable.names())));
        }
        var services =
                SystemTopology.PARTICIPANTS.stream().map(Participant::name).toList();
        if (service != null && !services.contains(service)) {
            throw new LocalException(
                    "UNKNOWN_SERVICE",
                    "--service must be one of %s but was %s. For a custom service, add --own."
                            .formatted(String.join(", ", services), service));
        }
        List<String> owners = owners(setting);
        if (service != null && !owners.isEmpty() && !owners.contains(service)) {
            throw new LocalException(
                    "SETTING_REFUSED",
                    "%s has no setting %s. Use --service %s, or omit --service"
                            .formatted(service, setting, String.join(" or ", owners)));
        }
    }

    /** The services whose code declares the setting; empty if a library does, so that every service has it. */
    private static List<String> owners(String setting) {
        return Changeable.declaringRecord(setting).stream()
                .map(type -> "target/classes/" + type.getName().replace('.', '/') + ".class")
                .flatMap(classFile -> SystemTopology.SERVICES.stream()
                        .filter(it -> Files.exists(it.folder().resolve(classFile))))
                .map(it -> it.participant().name())
                .toList();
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
                    "BAD_OPTION", "--compose and --file " + file + " cannot be combined. Specify only one of them.");
        }
        return file == null ? file(compose || ToolsContainer.current().isPresent()) : file;
    }

    static Path file(boolean ofCompose) {
        return ofCompose ? Project.here().composeSettings() : LocalShop.get().settings();
    }
}
