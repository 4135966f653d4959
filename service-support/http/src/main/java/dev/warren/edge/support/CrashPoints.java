package dev.warren.edge.support;

import dev.warren.internal.support.FailPoint;

/** The places in a service at which a test can halt the process, with {@code warren.fail-point}. */
public final class CrashPoints {

    private CrashPoints() {}

    /** Another system has received a call, and its answer is not read yet. */
    public static void effectUnanswered() {
        FailPoint.EFFECT_UNANSWERED.reached();
    }
}
