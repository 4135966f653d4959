package dev.warren.system.chaos;

/** How a fault is injected and reverted. Reverting blocks until it is done, and is safe after a failed injection. */
record Fault(Step inject, Step heal) {

    /** Whatever it throws ends the run: a fault that cannot be injected proves nothing. */
    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    /** A fault that need not be reverted. */
    static Fault once(Step inject) {
        return new Fault(inject, () -> {});
    }
}
