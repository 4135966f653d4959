package dev.warren.system.bench;

import dev.warren.system.text.Progress;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;

/** Shows a bar for the current part of a measurement, if the output is a terminal. Thread-safe. */
final class ProgressBars implements AutoCloseable {
    private final String prefix;
    private Optional<ProgressBar> bar = Optional.empty();

    ProgressBars(String prefix) {
        this.prefix = prefix;
    }

    synchronized void begin(String what, int steps) {
        close();
        bar = Optional.of(Progress.of(prefix + what, steps).build());
    }

    synchronized void done(int steps) {
        bar.ifPresent(it -> it.stepTo(steps));
    }

    @Override
    public synchronized void close() {
        bar.ifPresent(it -> {
            it.stepTo(it.getMax());
            it.close();
        });
        bar = Optional.empty();
    }
}
