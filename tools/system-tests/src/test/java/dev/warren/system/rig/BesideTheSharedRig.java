package dev.warren.system.rig;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Of classes that leave alone the {@link dev.warren.system.rig.SharedRig} of the others: they run beside those, as all of them mostly wait, but one at
 * a time, as a third system would be too much for a small machine.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(BesideTheSharedRig.LOCK)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface BesideTheSharedRig {

    /** Also for a class of the others that measures time: no second system works while it holds this. */
    String LOCK = "a second system";
}
