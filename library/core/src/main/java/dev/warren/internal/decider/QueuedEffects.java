package dev.warren.internal.decider;

import dev.warren.messaging.Effects;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Effects of which some have their own queues, instead of the engine's shared one. Thread-safe. */
public interface QueuedEffects<I, F> extends Effects<I, F> {

    /**
     * Takes an effect without blocking, or returns false to leave it to the engine.
     *
     * @param perform performs the effect on the calling thread, and passes its result to the decider
     * @param decider takes any other input
     */
    boolean enqueue(F effect, Executor threads, Runnable perform, Consumer<I> decider);

    /** Returns how many of the effects that it took have not ended. */
    int pending();

    /** Starts no further effect. */
    void stop();

    /** To be called before the running effects are interrupted. Returns the tasks that give them back to the decider. */
    List<Runnable> abort();
}
