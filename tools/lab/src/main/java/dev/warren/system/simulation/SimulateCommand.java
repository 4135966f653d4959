package dev.warren.system.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.text.Progress;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lives simulated worlds and checks each; exits with 1 if an invariant was broken. */
@Command(
        name = "simulate",
        description = "Run the services in a deterministic in-memory simulation with random faults, and check"
                + " the outcome of every order.")
public final class SimulateCommand extends WritingCommand {

    @Option(
            names = "--orders",
            defaultValue = "20000",
            description = "Minimum number of orders to simulate (default: ${DEFAULT-VALUE}).")
    private long orders;

    @Option(
            names = "--seed",
            description = "Repeat the simulation runs of this seed (default: a new seed, which is printed).")
    private @Nullable Long seed;

    @Option(
            names = "--threads",
            description = "Number of simulation runs to execute in parallel (default: one per processor).")
    private @Nullable Integer threads;

    @Option(
            names = "--stripe",
            description = "Use the Stripe client with a fake Stripe server instead of the simulated provider.")
    private boolean stripe;

    @Override
    public Integer call() {
        // Whatever goes wrong in there is meant to.
        ((Logger) LoggerFactory.getLogger("dev.warren")).setLevel(Level.OFF);
        long chosen = seed == null ? System.nanoTime() & Integer.MAX_VALUE : seed;
        int several = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        Simulation.Outcome outcome;
        try (var bar = Progress.of("simulating", orders).build()) {
            outcome = new Simulation(stripe ? SimulatedStripe.PARTS : new Parts())
                    .run(orders, chosen, several, bar::stepTo);
        }
        tell(outcome, chosen, out());
        return outcome.violations() == 0 ? 0 : 1;
    }

    private void tell(Simulation.Outcome outcome, long seed, PrintWriter out) {
        for (var failure : outcome.failures()) {
            failure.violations().forEach(out::println);
            out.println(failure.replay() + (stripe ? " --stripe" : ""));
        }
        outcome.coverage().forEach(out::println);
        out.printf(
                "orders %s, interleavings %s, violations %s, seed %s%n",
                outcome.orders(), outcome.interleavings(), outcome.violations(), seed);
    }
}
