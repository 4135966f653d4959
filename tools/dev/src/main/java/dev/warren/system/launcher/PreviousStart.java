package dev.warren.system.launcher;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.local.PrivateFile;
import dev.warren.system.text.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the system on this data ran before it stopped. {@code up} only warns about a difference, and never applies this.
 *
 * @param services the folder of each added service by its name, in the order of their ports
 * @param scale the number of instances of each service that had several
 * @param settings the names of the variables, without their values, which can be secrets
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PreviousStart(
        boolean secured,
        boolean tls,
        ChosenPorts ports,
        Map<String, String> services,
        Map<String, Integer> scale,
        List<String> settings) {

    private static final String FILE = "previous-start.json";

    static PreviousStart of(State state, LaunchSettings settings) {
        var services = new LinkedHashMap<String, String>();
        state.guests().stream()
                .sorted(Comparator.comparingInt(Service::place))
                .forEach(it -> services.put(it.label(), it.described().folder().toString()));
        var scale = new TreeMap<String, Integer>();
        Scale.of(state).counts().forEach((service, count) -> scale.put(service.label(), count));
        scale.values().removeIf(count -> count == 1);
        return new PreviousStart(
                state.secured(),
                state.tls(),
                state.ports(),
                services,
                scale,
                settings.values().keySet().stream().sorted().toList());
    }

    /**
     * Records a system that has stopped. What it lacked stays in the record if its start never finished and warned. It
     * also stays for a secured shop, because the user would otherwise repeat the mistake.
     *
     * @return what the stopped system lacked, if that stays in the record
     */
    public static List<String> record(Home home, State stopped) {
        if (stopped.startedBroker() == null) {
            return List.of();
        }
        Optional<LaunchSettings> ofFinishedStart = LaunchSettings.read(home);
        LaunchSettings settings = ofFinishedStart.orElse(LaunchSettings.NONE);
        Optional<PreviousStart> earlier = read(home).filter(it -> it.secured() || ofFinishedStart.isEmpty());
        List<String> lacked = earlier.map(
                        it -> it.missingIn(stopped, settings.values().keySet()))
                .orElse(List.of());
        PreviousStart latest = of(stopped, settings);
        PrivateFile.writeJson(
                file(home), lacked.isEmpty() ? latest : earlier.orElseThrow().and(latest));
        return lacked;
    }

    private PreviousStart and(PreviousStart later) {
        var allServices = new LinkedHashMap<>(services);
        allServices
                .entrySet()
                .removeIf(
                        it -> !later.services.containsKey(it.getKey()) && later.services.containsValue(it.getValue()));
        allServices.putAll(later.services);
        var allScale = new TreeMap<>(scale);
        allScale.putAll(later.scale);
        allScale.keySet().removeIf(it -> services.containsKey(it) && !allServices.containsKey(it));
        return new PreviousStart(
                secured || later.secured,
                tls || later.tls,
                later.ports.equals(ChosenPorts.DEFAULT) ? ports : later.ports,
                allServices,
                allScale,
                Stream.concat(settings.stream(), later.settings.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Omits {@code --stripe} and {@code --cluster}, which stay with the data. */
    private String command() {
        var words = new ArrayList<>(List.of("./warren up"));
        if (secured) {
            words.add("--secure");
        }
        if (tls) {
            words.add("--tls");
        }
        if (!ports.equals(ChosenPorts.DEFAULT)) {
            words.add(ports.asOptions());
        }
        services.values().forEach(folder -> words.add("--with " + ShellWord.of(folder)));
        scale.forEach((service, count) -> words.add("--scale " + service + "=" + count));
        return String.join(" ", words);
    }

    public static Optional<PreviousStart> read(Home home) {
        return PrivateFile.readJson(file(home), PreviousStart.class, "STATE_UNREADABLE");
    }

    public static Path file(Home home) {
        return home.local().resolve(FILE);
    }

    /** Returns the command and the names of the settings, as indented lines. */
    public String instructions() {
        return "  " + command() + (settings.isEmpty() ? "" : "\n  with your values of " + String.join(", ", settings));
    }

    private List<String> missingIn(State other, Set<String> variables) {
        var missing = new ArrayList<String>();
        if (secured && !other.secured()) {
            missing.add("--secure (every caller is an operator, also through a proxy)");
        }
        if (tls && !other.tls()) {
            missing.add("--tls");
        }
        Map<String, String> present = of(other, LaunchSettings.NONE).services;
        services.forEach((name, folder) -> {
            // A service may have been moved or renamed.
            if (!present.containsKey(name) && !present.containsValue(folder)) {
                missing.add("the added service " + name);
            }
        });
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
