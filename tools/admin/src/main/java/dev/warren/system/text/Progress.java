package dev.warren.system.text;

import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBarBuilder;
import picocli.CommandLine.Help.Ansi;

/** Progress bars that are drawn on a terminal only, never into a pipe or a file. */
public final class Progress {
    private Progress() {}

    public static ProgressBarBuilder of(String name, long steps) {
        var bar = new ProgressBarBuilder().setTaskName(name).setInitialMax(steps);
        return Ansi.AUTO.enabled() ? bar : bar.setConsumer(new DelegatingProgressBarConsumer(line -> {}, 80));
    }
}
