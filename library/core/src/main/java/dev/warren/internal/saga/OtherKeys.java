package dev.warren.internal.saga;

import java.util.Map;
import java.util.Optional;

/** Finds where an event may have the key of its saga, besides the place where the saga looks. */
public interface OtherKeys {

    /** Returns the texts in an event that could be a key of the saga, each with a description of its source. */
    Map<String, String> possibleKeys(Object event);

    /**
     * Describes the part of an event that is more likely its key. Unlike a possible key, it needs no instance as proof.
     *
     * @param key the one that the saga has read from the event
     */
    default Optional<String> likelierThan(String key, Object event) {
        return Optional.empty();
    }
}
