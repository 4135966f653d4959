package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The instances that did not start. A command that restarts services of a running system collects them, so that the
 * others run again. Any other command ends at its first failure, and is undone. Thread-safe.
 */
public final class StartFailures {

    private final boolean areCollected;
    private final Map<Instance, LocalException> failures = new LinkedHashMap<>();

    public StartFailures(boolean areCollected) {
        this.areCollected = areCollected;
    }

    public boolean areCollected() {
        return areCollected;
    }

    /** Runs a step of an instance's start, unless an earlier one has failed. */
    void attempt(Instance instance, Runnable step) {
        if (instances().contains(instance)) {
            return;
        }
        try {
            step.run();
        } catch (LocalException e) {
            if (!areCollected || e.code().equals("INTERRUPTED")) {
                throw e;
            }
            synchronized (this) {
                failures.put(instance, e);
            }
        }
    }

    public synchronized List<Instance> instances() {
        return List.copyOf(failures.keySet());
    }

    public synchronized List<String> messages() {
        return failures.values().stream()
                .map(it -> String.valueOf(it.getMessage()))
                .toList();
    }
}
