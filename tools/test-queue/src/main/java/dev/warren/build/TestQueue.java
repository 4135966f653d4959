package dev.warren.build;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.inject.Inject;
import javax.inject.Named;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ProjectSegment;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.plugin.MojoExecution;
import org.slf4j.LoggerFactory;

/**
 * Packages all modules, and then tests them from one queue, the largest first. Maven 3's own builders start a module
 * only after the tests of all its dependencies. A module with the property {@code test.alone} is the last in the queue,
 * and its integration tests run after all others.
 */
@Named("test-queue")
final class TestQueue implements Builder {
    private final Builder inDependencyOrder;
    private final LifecycleModuleBuilder moduleBuilder;
    private final Phases phases;

    @Inject
    TestQueue(@Named("multithreaded") Builder inDependencyOrder, LifecycleModuleBuilder moduleBuilder, Phases phases) {
        this.inDependencyOrder = inDependencyOrder;
        this.moduleBuilder = moduleBuilder;
        this.phases = phases;
    }

    @Override
    public void build(
            MavenSession session,
            ReactorContext reactor,
            ProjectBuildList modules,
            List<TaskSegment> tasks,
            ReactorBuildStatus status)
            throws ExecutionException, InterruptedException {
        inDependencyOrder.build(session, reactor, modules, tasks, status);
        if (session.getResult().hasExceptions()) {
            return;
        }
        // A module that fails must not stop the others, but must still decide the exit code.
        session.getRequest().setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_NEVER);
        var threads = Executors.newFixedThreadPool(session.getRequest().getDegreeOfConcurrency());
        try {
            List<? extends Future<?>> runs = StreamSupport.stream(modules.spliterator(), false)
                    .sorted(Comparator.comparing(TestQueue::runsAlone)
                            .thenComparingLong(
                                    it -> -size(new File(it.getProject().getBasedir(), "src/test"))))
                    .map(module -> threads.submit(() -> test(module, stepsInQueue(module), session, reactor)))
                    .collect(Collectors.toList());
            for (Future<?> run : runs) {
                run.get();
            }
            reportQueueDone(session);
            for (ProjectSegment module : modules) {
                if (runsAlone(module)
                        && !(session.getResult().getBuildSummary(module.getProject()) instanceof BuildFailure)) {
                    test(module, Phases.INTEGRATION_TESTS, session, reactor);
                }
            }
        } finally {
            threads.shutdown();
            session.getRequest().setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_AT_END);
        }
    }

    /** The test kit's {@code WithTestBroker} then stops the broker that the remaining tests do not use. */
    private static void reportQueueDone(MavenSession session) {
        String file = session.getUserProperties().getProperty("warren.test.queue-done");
        if (file != null) {
            try {
                Files.write(Path.of(file), new byte[0]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Predicate<MojoExecution> stepsInQueue(ProjectSegment module) {
        return runsAlone(module) ? Phases.TESTS.and(Phases.INTEGRATION_TESTS.negate()) : Phases.TESTS;
    }

    private void test(
            ProjectSegment module, Predicate<MojoExecution> steps, MavenSession session, ReactorContext reactor) {
        phases.select(module.getProject(), steps);
        long start = System.nanoTime();
        moduleBuilder.buildProject(module.getSession(), session, reactor, module.getProject(), module.getTaskSegment());
        Path folder = Path.of(session.getExecutionRootDirectory())
                .relativize(module.getProject().getBasedir().toPath());
        // tools/test-report reads this line.
        LoggerFactory.getLogger(TestQueue.class)
                .info("Tested {} in {} s", folder, (System.nanoTime() - start) / 1_000_000_000);
    }

    private static boolean runsAlone(ProjectSegment module) {
        return module.getProject().getProperties().containsKey("test.alone");
    }

    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(TestQueue::size).sum();
    }
}
