package dev.warren.edge.configuration;

import static dev.warren.edge.configuration.SettingNames.variable;

import io.micronaut.context.env.PropertySource;
import io.micronaut.core.naming.NameUtils;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the names in a property source that are no settings. */
final class UnknownSettings {

    /** The log reads it by this name, as a system property too. */
    private static final String OF_THE_LOG = "EDGE_LOG_FORMAT";

    /** Other tools also use {@code WARREN_…} variables, so only the known groups among them are checked. */
    private static final String SHARED = "warren.";

    /**
     * The variables that Kubernetes, Docker and users set for the address of a service such as {@code orders}:
     * {@code ORDERS_PORT_8080_TCP}, {@code ORDERS_URL}, {@code ORDERS_DB_PASSWORD}.
     */
    private static final Pattern OF_OTHERS = Pattern.compile("\\w+_SERVICE_(HOST|PORT(_\\w+)?)"
            + "|\\w+_PORT(_\\d+_(TCP|UDP|SCTP)(_\\w+)?)?"
            + "|[A-Z]+_(URL|URI|HOST|NAME|ENV_\\w+|(DB|DATABASE|POSTGRES|POSTGRESQL)(_\\w+)?)");

    private final List<KnownSetting> known;
    private final Set<String> groups;
    private final Misspellings misspellings;

    UnknownSettings(List<KnownSetting> known) {
        this.known = known;
        misspellings = new Misspellings(known.stream().map(KnownSetting::name).toList());
        groups = known.stream().map(it -> variable(group(it.name()))).collect(Collectors.toSet());
    }

    private static String group(String name) {
        return name.substring(0, name.indexOf('.', name.startsWith(SHARED) ? SHARED.length() : 0) + 1);
    }

    /** A sentence about each name that no setting has, and that is within our groups or one letter from a setting. */
    Stream<String> unknown(PropertySource source) {
        boolean areVariables = SettingNames.areVariables(source);
        return StreamSupport.stream(source.spliterator(), false)
                .filter(written -> !written.equals(OF_THE_LOG))
                .sorted()
                .flatMap(written -> isUnknownInGroup(written, source)
                        ? Stream.of("%s is not a setting of this service; the closest match is %s"
                                .formatted(written, nearest(written, areVariables)))
                        : misspelt(written, source).stream());
    }

    private Optional<String> misspelt(String written, PropertySource source) {
        boolean isVariable = SettingNames.areVariables(source);
        // A file may write orders.creditDeadline, which differs from the variable by one underscore.
        return misspellings
                .intended(
                        isVariable ? written : NameUtils.hyphenate(written, true), String.valueOf(source.get(written)))
                .map(name -> Misspellings.refusal(written, isVariable ? variable(name) : name));
    }

    private boolean isUnknownInGroup(String written, PropertySource source) {
        return groups.stream().anyMatch(variable(written)::startsWith)
                && known.stream().noneMatch(it -> SettingNames.is(it.name(), it.isList(), written, source))
                && !(SettingNames.areVariables(source)
                        && OF_OTHERS.matcher(variable(written)).matches());
    }

    private String nearest(String written, boolean isVariable) {
        return known.stream()
                .map(KnownSetting::name)
                .min(Comparator.comparingInt(name -> Misspellings.distance(variable(name), variable(written))))
                .map(name -> isVariable ? variable(name) : name)
                .orElseThrow();
    }
}
