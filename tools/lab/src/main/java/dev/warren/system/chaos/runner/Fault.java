package dev.warren.system.chaos.runner;

/** How a fault is injected and reverted. Both steps block until they are done. A failed injection is reverted too. */
public record Fault(Step inject, Step revert) {

    /** An exception counts as a violation, because a fault that cannot be injected proves nothing. */
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    /** Returns a fault that need not be reverted. */
    public static Fault once(Step inject) {
        return new Fault(inject, () -> {});
    }
}
