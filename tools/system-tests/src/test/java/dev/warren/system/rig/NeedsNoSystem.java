package dev.warren.system.rig;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Of classes that run beside those that need a system, one at a time. */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("what is left of the machine")
@Order(1)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface NeedsNoSystem {

    /** For a class that starts much: the others start their systems first. */
    int LATE = Integer.MAX_VALUE;
}
