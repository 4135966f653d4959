package dev.warren.conformance;

/** What Warren does if two features are used for the same message. */
sealed interface Decision {

    /** A run exercises the pair. */
    record Works() implements Decision {}

    /** A run exercises the pair, and checks that the message is safe although one feature does not have its usual effect. */
    record WorksWithout(Feature suspended, String reason) implements Decision {}

    /** @param words a part of the error with which the service does not start */
    record RefusedAtStartup(String words) implements Decision {}

    /** A run makes the operator's attempt, and checks that it is refused. */
    record RefusedAction(String reason) implements Decision {}

    /** No message passes through the code of both. */
    record CannotMeet(String reason) implements Decision {}
}
