package dev.warren.system.check.collect;

import dev.warren.system.check.Evidence.Instances.Pause;
import dev.warren.system.check.Traffic.Poison;
import java.util.List;
import java.util.Set;

/**
 * The faults that were injected on purpose, which the checker must expect.
 *
 * @param mailWindows how many emails were accepted and perhaps not recorded
 */
public record Interference(List<Poison> poison, Set<String> refusedMails, int mailWindows, List<Pause> pauses) {

    /** No fault was injected. */
    public static final Interference NONE = new Interference(List.of(), Set.of(), 0, List.of());

    /** Returns a copy with this number of emails that were accepted and perhaps not recorded. */
    public Interference withMailWindows(int windows) {
        return new Interference(poison, refusedMails, windows, pauses);
    }
}
