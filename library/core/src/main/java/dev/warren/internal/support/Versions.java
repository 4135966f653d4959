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
import java.util.stream.IntStream;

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

    public static boolean isVersioned(String type) {
        return VERSIONED.matcher(type).matches();
    }

    /** Returns the binding key for all versions of a type, such as {@code order.placed.*}. */
    public static String wildcard(String type) {
        return unversioned(type) + ".*";
    }

    /** Returns whether a binding key is a type itself, or its {@link #wildcard}. */
    public static boolean matches(String bindingKey, String type) {
        return bindingKey.equals(type) || bindingKey.equals(wildcard(type));
    }

    /** Returns the versions whose number differs from that of a type by at most the distance, oldest first. */
    public static List<String> around(String type, int distance) {
        BigInteger version = number(type);
        return IntStream.rangeClosed(-distance, distance)
                .mapToObj(it -> version.add(BigInteger.valueOf(it)))
                .filter(it -> it.signum() > 0)
                .map(it -> unversioned(type) + ".v" + it)
                .toList();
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
