package dev.warren.system.launcher;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import dev.warren.system.text.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last finished start on this data. The next {@code up} applies {@code secured}, {@code tls}, {@code services} and
 * {@code approvals} again. The ports, the scale and the settings are only printed by {@code down}.
 *
 * @param format the data format of the release that made the start; 0 before format 14
 * @param services the folder of each added service by its name, in the order of their ports. A folder inside the
 *     checkout is relative to it, so that the checkout can move
 * @param scale the number of instances of each service that had several
 * @param settings the names of the variables, without their values, which can be secrets
 * @param approvals the value of {@code ORDERS_APPROVALS}, or null if it was unset or an earlier release did not store it
 * @param approvers the approvers that ran with that value, listed or not; null in the file of an earlier release
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PreviousStart(
        int format,
        boolean secured,
        boolean tls,
        ChosenPorts ports,
        Map<String, String> services,
        Map<String, Integer> scale,
        List<String> settings,
        @Nullable String approvals,
        @Nullable List<String> approvers) {

    public static final PreviousStart NONE =
            new PreviousStart(0, false, false, ChosenPorts.DEFAULT, Map.of(), Map.of(), List.of(), null, List.of());

    /**
     * Records a start that has finished.
     *
     * @param settings those that were stored
     * @param given those that were asked for. If the list of approvers was not stored, no new approver is accepted
     */
    public static void record(Home home, State state, LaunchSettings settings, LaunchSettings given) {
        List<String> approvers = Objects.equals(approvals(settings), approvals(given))
                ? Approvers.among(state.guests())
                : Objects.requireNonNullElse(load(home).approvers(), List.of());
        of(DataFormat.CURRENT, home, state, settings, approvers).write(home);
    }

    private static @Nullable String approvals(LaunchSettings settings) {
        return settings.values().get(Approvers.VARIABLE);
    }

    private static PreviousStart of(
            int format, Home home, State state, LaunchSettings settings, List<String> approvers) {
        var services = new LinkedHashMap<String, String>();
        state.guests().stream()
                .sorted(Comparator.comparingInt(Service::place))
                .forEach(it ->
                        services.put(it.label(), portable(home, it.described().folder())));
        var scale = new TreeMap<String, Integer>();
        Scale.of(state).counts().forEach((service, count) -> scale.put(service.label(), count));
        scale.values().removeIf(count -> count == 1);
        return new PreviousStart(
                format,
                state.secured(),
                state.tls(),
                state.ports(),
                services,
                scale,
                settings.values().keySet().stream().sorted().toList(),
                approvals(settings),
                approvers);
    }

    private static String portable(Home home, Path folder) {
        return (folder.startsWith(home.project()) ? home.project().relativize(folder) : folder).toString();
    }

    /**
     * Returns the record, or {@link #NONE}. Earlier releases wrote it only when they stopped, so their state file can be
     * newer. Call this before that file changes, because it stores what it takes from there.
     */
    public static PreviousStart load(Home home) {
        Optional<PreviousStart> stored = PrivateFile.readJson(file(home), PreviousStart.class, "STATE_UNREADABLE");
        State state = StateFile.of(home).read();
        if (stored.filter(it -> it.approvers() != null).isPresent()) {
            // A start with --secure may have been killed before it was recorded.
            return state.secured() && !stored.get().secured()
                    ? stored.get().secure().write(home)
                    : stored.get();
        }
        if (state.startedBroker() == null) {
            // Only a secured start creates the signing secret.
            return stored.orElseGet(() -> new LocalTokens(home).hasSecret() ? NONE.secure() : NONE);
        }
        Optional<LaunchSettings> settings = LaunchSettings.read(home);
        // Those releases opened a secured shop if the option was forgotten, and a start without settings never
        // finished.
        boolean stateCounts = stored.map(it -> it.secured() == state.secured() ? settings.isPresent() : state.secured())
                .orElse(true);
        return stateCounts
                ? of(0, home, state, settings.orElse(LaunchSettings.NONE), Approvers.among(state.guests()))
                        .write(home)
                : stored.orElseThrow();
    }

    private PreviousStart secure() {
        return new PreviousStart(format, true, tls, ports, services, scale, settings, approvals, approvers);
    }

    private PreviousStart write(Home home) {
        PrivateFile.writeJson(file(home), this);
        return this;
    }

    public static Path file(Home home) {
        return home.local().resolve("previous-start.json");
    }

    /** Returns whether this release has not finished a start on the data yet. */
    @JsonIgnore
    public boolean isOfEarlierFormat() {
        return format < DataFormat.CURRENT;
    }

    /** Returns the absolute folder of each added service by its name, in the order of their ports. */
    public Map<String, Path> folders(Home home) {
        var folders = new LinkedHashMap<String, Path>();
        services.forEach((name, folder) -> folders.put(name, home.project().resolve(folder)));
        return folders;
    }

    /** Returns the command and the names of the settings that the next start needs, as indented lines. */
    public String instructions() {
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
        List<String> needed = settings.stream()
                .filter(name -> approvals == null || !name.equals(Approvers.VARIABLE))
                .toList();
        return "  " + String.join(" ", words)
                + (needed.isEmpty() ? "" : "\n  with your values of " + String.join(", ", needed));
    }
}
