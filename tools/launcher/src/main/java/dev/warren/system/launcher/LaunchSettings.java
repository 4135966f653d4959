package dev.warren.system.launcher;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings in the environment of {@code up}. They are stored until {@code down}, so that a service that is started
 * again keeps them. Other variables are passed on but not compared, because they differ between terminals.
 *
 * @param values by the name of the variable; they can be secrets
 */
public record LaunchSettings(Map<String, String> values) {

    public static final LaunchSettings NONE = new LaunchSettings(Map.of());

    private static final Pattern OF_BROKER = Pattern.compile("WARREN_AMQP_(ADMIN_)?URI");

    public LaunchSettings {
        values = Map.copyOf(values);
    }

    /** Returns the variables that are settings of these services, or that name their servers. */
    public static LaunchSettings in(Map<String, String> environment, List<Service> services) {
        var values = new HashMap<>(environment);
        values.keySet()
                .removeIf(
                        name -> services.stream().noneMatch(it -> Variables.isRead(name, it) || namesServer(name, it)));
        return new LaunchSettings(values);
    }

    /**
     * A service refuses such a variable only when it starts, and an unknown prefix restarts none.
     *
     * @throws LocalException {@code SETTINGS} if a variable is one letter from a setting
     */
    public static void refuseMisspelt(Map<String, String> environment) {
        List<String> problems = Misspellings.in(environment);
        if (!problems.isEmpty()) {
            throw new LocalException("SETTINGS", String.join("\n  ", problems));
        }
    }

    private static boolean namesServer(String name, Service service) {
        return OF_BROKER.matcher(name).matches() || name.equals(service.databaseVariable());
    }

    /** Returns the names of the service's settings that have another value here, or are new. */
    public List<String> changedFor(Service service, LaunchSettings earlier) {
        return changed(earlier).filter(name -> Variables.isRead(name, service)).toList();
    }

    /** Like {@link #changedFor}, for the variables that name the service's broker and database. */
    public List<String> changedServersOf(Service service, LaunchSettings earlier) {
        return changed(earlier).filter(name -> namesServer(name, service)).toList();
    }

    public LaunchSettings without(Set<String> names) {
        var others = new HashMap<>(values);
        others.keySet().removeAll(names);
        return new LaunchSettings(others);
    }

    private Stream<String> changed(LaunchSettings earlier) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .filter(it -> !it.getValue().equals(earlier.values.get(it.getKey())))
                        .map(Map.Entry::getKey);
    }

    /** Returns these settings, and the given variables in place of those with the same name. */
    public Map<String, String> overriddenBy(Map<String, String> variables) {
        var all = new HashMap<>(values);
        all.putAll(variables);
        return all;
    }

    /** Returns empty if the system is down, or was started by an earlier release. */
    public static Optional<LaunchSettings> read(Home home) {
        return PrivateFile.readJson(file(home), LaunchSettings.class, "STATE_UNREADABLE");
    }

    public void write(Home home) {
        PrivateFile.writeJson(file(home), this);
    }

    public static void delete(Home home) {
        Folders.delete(file(home));
        Folders.delete(UnstoredSettings.file(home));
    }

    private static Path file(Home home) {
        return home.local().resolve("launch-settings.json");
    }

    @Override
    public String toString() {
        return "LaunchSettings" + values.keySet();
    }
}
