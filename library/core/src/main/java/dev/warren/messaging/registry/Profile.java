package dev.warren.messaging.registry;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The readiness and capabilities that an instance reports in its heartbeats. Immutable.
 *
 * @param ready whether it is ready to receive traffic
 * @param foreign whether another instance registered it on its behalf; such an instance is not trusted as a gateway or
 *     proxy
 * @param publishes the event types that it publishes
 * @param consumes the event types that it consumes
 * @param answers the request types that it handles
 * @param documents links to its API descriptions, under the keys {@code openapi} and {@code asyncapi}; each is a URL or
 *     a path on the gateway. The key {@code console} holds the path of its console, if the shop may read that
 * @param paused whether an operator has paused its decider, so that it consumes none of the decider's events
 * @param checksTokens whether it verifies the token of each request that needs one, so that a secured gateway may
 *     forward anyone's request to it
 * @since 0.1.0
 */
public record Profile(
        boolean ready,
        boolean foreign,
        List<String> publishes,
        List<String> consumes,
        List<String> answers,
        Map<String, String> documents,
        boolean paused,
        boolean checksTokens) {

    /** The profile of an instance whose heartbeats contain none. It counts as ready. */
    public static final Profile UNKNOWN = new Profile(true, false, List.of(), List.of(), List.of(), Map.of());

    public Profile {
        publishes = List.copyOf(new TreeSet<>(publishes));
        consumes = List.copyOf(new TreeSet<>(consumes));
        answers = List.copyOf(new TreeSet<>(answers));
        documents = Map.copyOf(documents);
    }

    /** Creates the profile of an instance that is not paused, and checks no tokens. */
    public Profile(
            boolean ready,
            boolean foreign,
            List<String> publishes,
            List<String> consumes,
            List<String> answers,
            Map<String, String> documents) {
        this(ready, foreign, publishes, consumes, answers, documents, false, false);
    }

    /** Returns a copy with this value of {@link #checksTokens()}. */
    public Profile withChecksTokens(boolean checks) {
        return new Profile(ready, foreign, publishes, consumes, answers, documents, paused, checks);
    }
}
