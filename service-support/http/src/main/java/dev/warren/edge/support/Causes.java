package dev.warren.edge.support;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.UntrustedPeerException;
import java.util.Optional;

/** Describes failures for logs and health, in the library's words. */
public final class Causes {

    private Causes() {}

    public static Throwable deepest(Throwable failure) {
        return Failures.deepest(failure);
    }

    /** Returns the message without the name of a class; never empty. */
    public static String describe(Throwable failure) {
        return Failures.describe(failure);
    }

    /** Returns only the kind, such as "socket timeout", for a failure whose message may hold personal data. */
    public static String kind(Throwable failure) {
        return Failures.kind(failure);
    }

    /** Returns one line without the values that were bound to an SQL statement. */
    public static String reason(Throwable failure) {
        return Failures.reason(failure);
    }

    /** Returns the reason and the remedy if the peer's certificate is not trusted. */
    public static Optional<String> untrusted(String peer, Throwable failure) {
        return UntrustedPeerException.of(peer, failure).map(Throwable::getMessage);
    }
}
