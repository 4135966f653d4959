package dev.warren.internal.support;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Relates the versions of an event type, such as {@code order.placed.v1} and {@code order.placed.v2}. */
public final class Versions {

    private static final Pattern VERSIONED = Pattern.compile("(.+)\\.v([1-9][0-9]*)");

    private Versions() {}

    /**
     * Returns the version to publish instead of each version of the chosen types.
     *
     * @param known every type, in all its versions
     * @param chosen the versions to publish, at most one of each type
     * @throws IllegalArgumentException if a chosen one is not known, or two are of one type
     */
    public static Map<String, String> replacements(Set<String> known, Collection<String> chosen) {
        Map<String, String> instead = new HashMap<>();
        for (String version : chosen) {
            if (!known.contains(version)) {
                throw new IllegalArgumentException("messaging.versions contains the unknown version \"%s\". %s"
                        .formatted(version, choice(known, version)));
            }
            for (String same : matching(known, it -> unversioned(it).equals(unversioned(version)))) {
                String other = instead.put(same, version);
                if (other != null && !other.equals(version)) {
                    throw new IllegalArgumentException(
                            ("messaging.versions must contain only one version of each event type but "
                                            + "contains %s and %s. Remove one of them")
                                    .formatted(other, version));
                }
            }
        }
        return instead;
    }

    private static String choice(Set<String> known, String version) {
        var same = matching(known, it -> unversioned(it).equals(unversioned(version)));
        return "Use one of: "
                + (same.isEmpty() ? matching(known, it -> true) : same).stream().collect(Collectors.joining(", "));
    }

    private static Set<String> matching(Set<String> known, Predicate<String> condition) {
        return known.stream().filter(condition).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the two versions that follow a type, or nothing if a later version is among the known ones. */
    public static List<String> after(String type, Set<String> known) {
        BigInteger version = number(type);
        if (version.signum() == 0
                || known.stream()
                        .anyMatch(it -> areSameEvent(it, type) && number(it).compareTo(version) > 0)) {
            return List.of();
        }
        String prefix = unversioned(type) + ".v";
        return List.of(prefix + version.add(BigInteger.ONE), prefix + version.add(BigInteger.TWO));
    }

    private static BigInteger number(String type) {
        var versioned = VERSIONED.matcher(type);
        return versioned.matches() ? new BigInteger(versioned.group(2)) : BigInteger.ZERO;
    }

    public static boolean isOlder(String version, String other) {
        return number(version).compareTo(number(other)) < 0;
    }

    public static boolean areSameEvent(String one, String other) {
        return unversioned(one).equals(unversioned(other));
    }

    /** The name of a type in whichever version. */
    public static String unversioned(String type) {
        var versioned = VERSIONED.matcher(type);
        return versioned.matches() ? versioned.group(1) : type;
    }
}
