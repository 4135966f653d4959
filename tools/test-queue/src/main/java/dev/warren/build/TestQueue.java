package dev.warren.build;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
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
 * and its integration tests run after all others. They leave some CPU time unused, in which the code checks then run.
 */
@Named("test-queue")
final class TestQueue implements Builder {
    private final Builder inDependencyOrder;
    private final LifecycleModuleBuilder moduleBuilder;
    private final Phases phases;
    private final Costs costs;

    @Inject
    TestQueue(
            @Named("multithreaded") Builder inDependencyOrder,
            LifecycleModuleBuilder moduleBuilder,
            Phases phases,
            Costs costs) {
        this.inDependencyOrder = inDependencyOrder;
        this.moduleBuilder = moduleBuilder;
        this.phases = phases;
        this.costs = costs;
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
        compileKotlinTests(modules, session, reactor);
        costs.endPhase("build");
        if (session.getResult().hasExceptions()) {
            return;
        }
        // A module that fails must not stop the others, but must still decide the exit code.
        session.getRequest().setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_NEVER);
        var threads = Executors.newFixedThreadPool(session.getRequest().getDegreeOfConcurrency());
        try {
            List<ProjectSegment> queue = StreamSupport.stream(modules.spliterator(), false)
                    .sorted(Comparator.comparing(TestQueue::runsAlone)
                            .thenComparingLong(
                                    it -> -size(new File(it.getProject().getBasedir(), "src/test"))))
                    .toList();
            boolean checksLater = queue.stream().anyMatch(TestQueue::runsAlone);
            String permits = session.getUserProperties().getProperty("warren.test.permits");
            try (var _ = permits == null ? null : new Permits(permits).following(costs.machine::read)) {
                List<? extends Future<?>> runs = queue.stream()
                        .map(module ->
                                threads.submit(() -> test(module, stepsInQueue(module, checksLater), session, reactor)))
                        .toList();
                for (Future<?> run : runs) {
                    run.get();
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Could not use the permits in " + permits, e);
            }
            costs.endPhase("module-tests");
            reportQueueDone(session);
            if (checksLater) {
                testAloneAndCheck(queue, session, reactor);
            }
            costs.logSteps();
        } finally {
            threads.shutdown();
            session.getRequest().setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_AT_END);
        }
    }

    /** Kotlin's compiler shares Maven's JVM, and has failed without a message beside the builds of other modules. */
    private void compileKotlinTests(ProjectBuildList modules, MavenSession session, ReactorContext reactor) {
        for (ProjectSegment module : modules) {
            if (module.getProject().getPlugin("org.jetbrains.kotlin:kotlin-maven-plugin") != null
                    && !session.getResult().hasExceptions()) {
                run(module, Phases.TESTS.and(Phases.KOTLIN), session, reactor);
            }
        }
    }

    private void testAloneAndCheck(List<ProjectSegment> modules, MavenSession session, ReactorContext reactor)
            throws ExecutionException, InterruptedException {
        Queue<ProjectSegment> unchecked = new ConcurrentLinkedQueue<>(modules);
        unchecked.removeIf(TestQueue::runsAlone);
        var inBackground = new FutureTask<>(() -> {
            if (LowPriority.forThisThread()) {
                check(unchecked, session, reactor);
            }
            return null;
        });
        Thread.ofPlatform().name("code-checks").start(inBackground);
        for (ProjectSegment module : modules) {
            if (runsAlone(module) && !hasFailed(module, session)) {
                test(module, Phases.INTEGRATION_TESTS, session, reactor);
            }
        }
        costs.endPhase("system-tests");
        check(unchecked, session, reactor);
        inBackground.get();
        costs.endPhase("remaining-checks");
    }

    private void check(Queue<ProjectSegment> unchecked, MavenSession session, ReactorContext reactor) {
        for (ProjectSegment module = unchecked.poll(); module != null; module = unchecked.poll()) {
            // A successful check would replace the failure in Maven's summary.
            if (!hasFailed(module, session)) {
                run(module, Phases.CODE_CHECKS, session, reactor);
            }
        }
    }

    private static boolean hasFailed(ProjectSegment module, MavenSession session) {
        return session.getResult().getBuildSummary(module.getProject()) instanceof BuildFailure;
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

    private static Predicate<MojoExecution> stepsInQueue(ProjectSegment module, boolean checksLater) {
        Predicate<MojoExecution> steps = Phases.TESTS.and(Phases.KOTLIN.negate());
        if (runsAlone(module)) {
            return steps.and(Phases.INTEGRATION_TESTS.negate());
        }
        return checksLater ? steps.and(Phases.CODE_CHECKS.negate()) : steps;
    }

    private void run(
            ProjectSegment module, Predicate<MojoExecution> steps, MavenSession session, ReactorContext reactor) {
        phases.select(module.getProject(), steps);
        moduleBuilder.buildProject(module.getSession(), session, reactor, module.getProject(), module.getTaskSegment());
    }

    private void test(
            ProjectSegment module, Predicate<MojoExecution> steps, MavenSession session, ReactorContext reactor) {
        long start = System.nanoTime();
        run(module, steps, session, reactor);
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
