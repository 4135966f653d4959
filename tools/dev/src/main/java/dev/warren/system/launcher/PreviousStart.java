package dev.warren.system.launcher;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.local.PrivateFile;
import dev.warren.system.text.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the system on this data ran before it stopped. {@code up} only warns about a difference, and never applies this.
 *
 * @param command starts the system with the same options
 * @param services the names of the added services
 * @param settings the names of the variables, without their values, which can be secrets
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PreviousStart(
        String command, boolean secured, boolean tls, List<String> services, List<String> settings) {

    private static final String FILE = "previous-start.json";

    static PreviousStart of(State state, LaunchSettings settings) {
        return new PreviousStart(
                command(state),
                state.secured(),
                state.tls(),
                state.guests().stream().map(Service::label).toList(),
                settings.values().keySet().stream().sorted().toList());
    }

    /** Omits {@code --stripe} and {@code --cluster}, which stay with the data. */
    private static String command(State state) {
        var words = new ArrayList<>(List.of("./warren up"));
        if (state.secured()) {
            words.add("--secure");
        }
        if (state.tls()) {
            words.add("--tls");
        }
        if (!state.ports().equals(ChosenPorts.DEFAULT)) {
            words.add(state.ports().asOptions());
        }
        state.guests().stream()
                .sorted(Comparator.comparingInt(Service::place))
                .forEach(it -> words.add(
                        "--with " + ShellWord.of(it.described().folder().toString())));
        Scale scale = Scale.of(state);
        state.all().stream()
                .filter(it -> scale.of(it) > 1)
                .forEach(it -> words.add("--scale %s=%s".formatted(it.label(), scale.of(it))));
        return String.join(" ", words);
    }

    /**
     * Records a system that has stopped. A start that never finished has not warned, so it replaces no record. Neither
     * does a start that lacks something of a secured one, because the user would then repeat the mistake.
     *
     * @return what the stopped system lacked, if that has kept the record
     */
    public static List<String> record(Home home, State stopped) {
        if (stopped.startedBroker() == null) {
            return List.of();
        }
        Optional<LaunchSettings> ofFinishedStart = LaunchSettings.read(home);
        LaunchSettings settings = ofFinishedStart.orElse(LaunchSettings.NONE);
        Optional<PreviousStart> earlier = read(home);
        List<String> lacked = earlier.filter(PreviousStart::secured)
                .map(it -> it.missingIn(stopped, settings.values().keySet()))
                .orElse(List.of());
        if (earlier.isEmpty() || (ofFinishedStart.isPresent() && lacked.isEmpty())) {
            PrivateFile.writeJson(file(home), of(stopped, settings));
        }
        return lacked;
    }

    public static Optional<PreviousStart> read(Home home) {
        return PrivateFile.readJson(file(home), PreviousStart.class, "STATE_UNREADABLE");
    }

    public static Path file(Home home) {
        return home.local().resolve(FILE);
    }

    /** Returns the command and the names of the settings, as indented lines. */
    public String instructions() {
        return "  " + command + (settings.isEmpty() ? "" : "\n  with your values of " + String.join(", ", settings));
    }

    private List<String> missingIn(State other, Set<String> variables) {
        var missing = new ArrayList<String>();
        if (secured && !other.secured()) {
            missing.add("--secure (every caller is an operator, also through a proxy)");
        }
        if (tls && !other.tls()) {
            missing.add("--tls");
        }
        services.stream()
                .filter(name -> other.guests().stream().map(Service::label).noneMatch(name::equals))
                .forEach(name -> missing.add("the added service " + name));
        settings.stream().filter(name -> !variables.contains(name)).forEach(name -> missing.add("the setting " + name));
        return missing;
    }

    /**
     * Returns a warning if the running system lacks anything that this one had.
     *
     * @param variables the names of its settings
     */
    public Optional<String> warning(State running, Set<String> variables) {
        List<String> missing = missingIn(running, variables);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String dismissal = secured ? "\nIf you do intend it, delete .warren/" + FILE + " to end this warning." : "";
        return Optional.of("""

                %1$s
                WARNING: Warren now runs without these parts of its previous start:
                  - %2$s
                Unless you intend that, run ./warren down, and then:
                %3$s%4$s
                %1$s""".formatted("!".repeat(80), String.join("\n  - ", missing), instructions(), dismissal));
    }
}
