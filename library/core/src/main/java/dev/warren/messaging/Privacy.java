package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * Defines which events contain personal data, and which event requests its erasure. An event's subject identifies the
 * person. When a service publishes or consumes the erasure event, Warren deletes that person's dead letters. Immutable.
 *
 * @param erasedBy the type of the erasure event, in any version; if empty, nothing is erased
 * @param impersonal the types that contain no personal data; all other types, including unknown ones, are assumed to
 *     contain it
 * @since 0.1.0
 */
@API(status = STABLE)
public record Privacy(Optional<String> erasedBy, Set<String> impersonal) {

    /** Declares that no event contains personal data. */
    public static final Privacy NONE = new Privacy(Optional.empty(), Set.of());

    public Privacy {
        impersonal = Set.copyOf(impersonal);
    }

    /** Returns whether events of this type contain no personal data. */
    public boolean isImpersonal(String type) {
        return erasedBy.isEmpty() || impersonal.contains(type);
    }

    /** Returns whether this type is a version of the erasure event. */
    public boolean endsWith(String type) {
        return erasedBy.filter(it -> Versions.unversioned(it).equals(Versions.unversioned(type)))
                .isPresent();
    }
}
