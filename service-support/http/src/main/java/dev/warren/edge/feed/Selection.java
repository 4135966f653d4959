package dev.warren.edge.feed;

import dev.warren.edge.problem.ProblemException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The events that a reader receives.
 *
 * @param types all of them if it is empty; {@code order.placed.v1}, {@code order.placed} in every version, or {@code order.*}
 * @param owner the customer whose events are selected; empty for all events
 */
public record Selection(List<String> types, Optional<UUID> subject, Optional<UUID> order, Optional<UUID> owner)
        implements Predicate<FeedEvent> {

    private static final Pattern TYPE =
            Pattern.compile("(?=.{1,200}$)[a-z][a-z0-9-]*(\\.[a-z0-9-]+)*\\.(\\*|[a-z0-9-]+)");

    private static final Pattern VERSION = Pattern.compile("\\.v[0-9]+");

    private static final int MOST_TYPES = 50;

    public Selection {
        types = List.copyOf(types);
    }

    /**
     * Parses the query parameter {@code types}.
     *
     * @param types separated by commas; null for all
     * @throws ProblemException 400 {@code INVALID_VALUE}
     */
    public static List<String> types(@Nullable String types) {
        if (types == null) {
            return List.of();
        }
        List<String> each = Arrays.asList(types.split(",", -1));
        if (each.size() > MOST_TYPES
                || !each.stream().allMatch(it -> TYPE.matcher(it).matches())) {
            throw ProblemException.invalid(
                    "types",
                    types,
                    "must be 1 to %s comma-separated event types, such as order.placed.v1, order.placed or order.*"
                            .formatted(MOST_TYPES));
        }
        return each;
    }

    @Override
    public boolean test(FeedEvent event) {
        return matches(event.keys());
    }

    boolean matches(EventKeys event) {
        return (owner.isEmpty() || owner.get().equals(event.owner()))
                && (order.isEmpty() || order.get().toString().equals(event.order()))
                && (subject.isEmpty() || subject.get().toString().equals(event.subject()))
                && includesType(event.type());
    }

    boolean includesType(String type) {
        return types.isEmpty() || types.stream().anyMatch(wanted -> covers(wanted, type));
    }

    /** Whether an entry of {@link #types} selects events of this type. */
    public static boolean covers(String wanted, String type) {
        if (wanted.endsWith("*")) {
            return type.startsWith(wanted.substring(0, wanted.length() - 1));
        }
        return type.startsWith(wanted)
                && (type.length() == wanted.length()
                        || VERSION.matcher(type.substring(wanted.length())).matches());
    }
}
