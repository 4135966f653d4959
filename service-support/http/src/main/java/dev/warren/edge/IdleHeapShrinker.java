package dev.warren.edge;

import dev.warren.edge.beans.ServiceHost;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.condition.Condition;
import io.micronaut.context.condition.ConditionContext;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Gives back the heap that load has left behind. The serial collector shrinks it only in a full collection, to which a service at rest never
 * comes. That stops the service for a moment, so it is done only in a JVM that was told to shrink its heap at once.
 */
@Singleton
@Requires(condition = IdleHeapShrinker.IsWanted.class)
@Requires(beans = ServiceHost.class)
final class IdleHeapShrinker {

    private final BooleanSupplier isAtRest;
    private final LongSupplier size;
    private final Runnable collect;
    private boolean wasAtRest;
    private long shrunkTo;

    @Inject
    IdleHeapShrinker(ServiceHost host) {
        this(host::isIdle, Runtime.getRuntime()::totalMemory, System::gc);
    }

    IdleHeapShrinker(BooleanSupplier isAtRest, LongSupplier size, Runnable collect) {
        this.isAtRest = isAtRest;
        this.size = size;
        this.collect = collect;
    }

    @Scheduled(initialDelay = "1m", fixedDelay = "1m")
    void look() {
        boolean rests = isAtRest.getAsBoolean();
        if (rests && wasAtRest && size.getAsLong() > shrunkTo) {
            collect.run();
            shrunkTo = size.getAsLong();
        }
        wasAtRest = rests;
    }

    public static final class IsWanted implements Condition {

        @Override
        @SuppressWarnings("rawtypes")
        public boolean matches(ConditionContext context) {
            return ManagementFactory.getRuntimeMXBean().getInputArguments().contains("-XX:-ShrinkHeapInSteps");
        }
    }
}
