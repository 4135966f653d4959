package dev.warren.system.chaos.runner;

import dev.warren.system.chaos.runner.FaultRunner.Applied;
import java.util.List;

/**
 * A system under load, with the faults that it can suffer and the invariants that it must keep.
 *
 * @param <F> an entry of the schedule
 */
public interface Workload<F> {

    /** Starts the system and its load. */
    void start() throws Exception;

    /** Blocks until the fault is due, and returns its steps, which the caller runs at once. */
    Fault awaitDue(F planned) throws InterruptedException;

    /** Ends the load, and blocks until the system has finished its work or a timeout expires. */
    void awaitIdle() throws Exception;

    /** Returns all violations that the workload has found since its start. */
    List<String> check(List<Applied<F>> faults) throws Exception;
}
