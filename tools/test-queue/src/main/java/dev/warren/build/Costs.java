package dev.warren.build;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.execution.MojoExecutionListener;
import org.apache.maven.plugin.MojoExecution;
import org.slf4j.LoggerFactory;

/**
 * Logs wall and CPU time for {@code tools/test-report}. The CPU time of a phase is that of the whole machine, which
 * includes the servers. That of a plugin's step is that of its thread, summed over all modules.
 */
@Named
@Singleton
final class Costs implements MojoExecutionListener {
    private static final long SECOND = 1_000_000_000;

    private record Nanos(long wall, long cpu) {
        static Nanos ofThisThread() {
            return new Nanos(
                    System.nanoTime(), ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        }

        Nanos plus(Nanos other) {
            return new Nanos(wall + other.wall, cpu + other.cpu);
        }

        Nanos since(Nanos start) {
            return new Nanos(wall - start.wall, cpu - start.cpu);
        }
    }

    final MachineLoad machine = new MachineLoad();
    private final Map<MojoExecution, Nanos> started = new ConcurrentHashMap<>();
    private final Map<String, Nanos> steps = new ConcurrentHashMap<>();
    private Nanos phaseStart = new Nanos(System.nanoTime(), 0);

    /** Logs the current phase, and begins the next. */
    void endPhase(String name) {
        var now = new Nanos(System.nanoTime(), machine.busyNanos());
        log("phase", name, now.since(phaseStart));
        phaseStart = now;
    }

    void logSteps() {
        steps.forEach((name, cost) -> log("step", name, cost));
    }

    private static void log(String kind, String name, Nanos cost) {
        LoggerFactory.getLogger(Costs.class)
                .info("Measured {} {}: {} s, {} CPU-s", kind, name, cost.wall() / SECOND, cost.cpu() / SECOND);
    }

    @Override
    public void beforeMojoExecution(MojoExecutionEvent event) {
        started.put(event.getExecution(), Nanos.ofThisThread());
    }

    @Override
    public void afterMojoExecutionSuccess(MojoExecutionEvent event) {
        MojoExecution step = event.getExecution();
        Nanos start = started.remove(step);
        if (start != null) {
            steps.merge(
                    step.getArtifactId() + "@" + step.getExecutionId(),
                    Nanos.ofThisThread().since(start),
                    Nanos::plus);
        }
    }

    @Override
    public void afterExecutionFailure(MojoExecutionEvent event) {
        afterMojoExecutionSuccess(event);
    }
}
