package dev.warren.messaging.settings;

import static dev.warren.messaging.settings.Written.variable;

import io.micronaut.context.env.PropertySource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Which names of settings there are, and which of those that were set is none of them. */
final class Names {

    /** The log reads it by this name, as a system property too. */
    private static final String OF_THE_LOG = "EDGE_LOG_FORMAT";

    /** Other tools also use {@code WARREN_…} variables, so only the known groups among them are checked. */
    private static final String SHARED = "warren.";

    /**
     * Of an environment: where something else is, as Kubernetes and Docker say it of a service called {@code orders}, and as people do:
     * {@code ORDERS_PORT_8080_TCP}, {@code ORDERS_URL}, {@code ORDERS_DB_PASSWORD}.
     */
    private static final Pattern OF_OTHERS = Pattern.compile("\\w+_SERVICE_(HOST|PORT(_\\w+)?)"
            + "|\\w+_PORT(_\\d+_(TCP|UDP|SCTP)(_\\w+)?)?"
            + "|[A-Z]+_(URL|URI|HOST|NAME|ENV_\\w+|(DB|DATABASE|POSTGRES|POSTGRESQL)(_\\w+)?)");

    private final List<KnownSetting> known;
    private final Set<String> groups;

    Names(List<KnownSetting> known) {
        this.known = known;
        groups = known.stream().map(it -> variable(group(it.name()))).collect(Collectors.toSet());
    }

    private static String group(String name) {
        return name.substring(0, name.indexOf('.', name.startsWith(SHARED) ? SHARED.length() : 0) + 1);
    }

    /** A sentence about each name within our groups that no setting has. */
    Stream<String> unknown(PropertySource source) {
        return StreamSupport.stream(source.spliterator(), false)
                .filter(written -> groups.stream().anyMatch(variable(written)::startsWith))
                .filter(written -> known.stream().noneMatch(it -> Written.is(it.name(), it.isList(), written, source)))
                .filter(written -> !written.equals(OF_THE_LOG))
                .filter(written -> !Written.areVariables(source)
                        || !OF_OTHERS.matcher(variable(written)).matches())
                .sorted()
                .map(written -> "%s is not a setting of this service; the closest match is %s"
                        .formatted(written, nearest(written, Written.areVariables(source))));
    }

    private String nearest(String written, boolean isVariable) {
        return known.stream()
                .map(KnownSetting::name)
                .min(Comparator.comparingInt(name -> distance(variable(name), variable(written))))
                .map(name -> isVariable ? variable(name) : name)
                .orElseThrow();
    }

    /** How many letters to add, to take away or to change (Levenshtein). */
    private static int distance(String one, String other) {
        int[] above = new int[other.length() + 1];
        for (int column = 0; column < above.length; column++) {
            above[column] = column;
        }
        for (int row = 1; row <= one.length(); row++) {
            int[] current = new int[above.length];
            current[0] = row;
            for (int column = 1; column < above.length; column++) {
                int changed = above[column - 1] + (one.charAt(row - 1) == other.charAt(column - 1) ? 0 : 1);
                current[column] = Math.min(changed, 1 + Math.min(above[column], current[column - 1]));
            }
            above = current;
        }
        return above[other.length()];
    }
}
