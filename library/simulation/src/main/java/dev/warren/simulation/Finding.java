package dev.warren.simulation;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A rule that an explored state breaks. */
final class Finding extends RuntimeException {

    /** Java source of a condition on {@code state} that holds once the fault is fixed, or null if none is known. */
    final @Nullable String condition;

    Finding(String message) {
        this(message, null);
    }

    Finding(String message, @Nullable String condition) {
        super(message, null, false, false);
        this.condition = condition;
    }

    /** Checks one of the user's invariants, which may also fail with an assertion. */
    static void unless(BooleanSupplier holds, String invariant) {
        try {
            if (holds.getAsBoolean()) {
                return;
            }
        } catch (AssertionError | RuntimeException e) {
            var finding = new Finding("The invariant \"%s\" threw %s".formatted(invariant, e));
            finding.addSuppressed(e);
            throw finding;
        }
        throw new Finding("The invariant \"%s\" does not hold".formatted(invariant));
    }
}
