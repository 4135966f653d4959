package dev.warren.simulation.internal;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Chance by a seed: how often each fault happens is itself thrown first. */
public final class Dice implements Chance {

    private final SplittableRandom random;
    private final int[] perMille = new int[Fault.values().length];
    private final Consumer<Fault> happened;

    public Dice(long seed, Consumer<Fault> happened) {
        this.random = new SplittableRandom(seed);
        this.happened = happened;
        for (Fault fault : Fault.values()) {
            // The square makes rare faults likelier than frequent ones; some worlds know most faults, some hardly
            // any.
            double share = random.nextDouble();
            perMille[fault.ordinal()] = random.nextBoolean() ? 0 : (int) Math.ceil(fault.most() * share * share);
        }
    }

    /** The same, where these never happen. */
    public Dice without(Fault... faults) {
        for (Fault fault : faults) {
            perMille[fault.ordinal()] = 0;
        }
        return this;
    }

    @Override
    public int below(int n) {
        return n < 2 ? 0 : random.nextInt(n);
    }

    @Override
    public boolean happens(Fault fault) {
        int likely = perMille[fault.ordinal()];
        boolean happens = likely > 0 && random.nextInt(1000) < likely;
        if (happens) {
            happened.accept(fault);
        }
        return happens;
    }

    @Override
    public int millis(int most) {
        return random.nextInt(most + 1);
    }

    @Override
    public void heal() {
        Arrays.fill(perMille, 0);
    }
}
