package dev.warren.build;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/** Limits a module's build to the phases that produce its jar or, later, to those that test and check it. */
@Named
@Singleton
final class Phases implements ProjectExecutionListener {
    static final Predicate<MojoExecution> TESTS =
            step -> String.valueOf(step.getLifecyclePhase()).matches(".*test.*|verify");
    static final Predicate<MojoExecution> INTEGRATION_TESTS =
            step -> step.getArtifactId().equals("maven-failsafe-plugin");
    static final Predicate<MojoExecution> KOTLIN = step -> step.getArtifactId().equals("kotlin-maven-plugin");
    static final Predicate<MojoExecution> CODE_CHECKS = step ->
            step.getExecutionId().equals("error-prone") || step.getArtifactId().equals("spotless-maven-plugin");

    private static final String OLDEST_BROKER_TAGS = "test.on-oldest-broker";

    private final Map<String, Predicate<MojoExecution>> selected = new ConcurrentHashMap<>();

    void select(MavenProject module, Predicate<MojoExecution> steps) {
        selected.put(module.getId(), steps);
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
        event.getExecutionPlan()
                .removeIf(selected.getOrDefault(event.getProject().getId(), TESTS.negate())
                        .negate());
        event.getExecutionPlan().removeIf(step -> isOldestBrokerWithoutTests(step, event));
    }

    private static boolean isOldestBrokerWithoutTests(MojoExecution step, ProjectExecutionEvent event) {
        if (!step.getExecutionId().equals("oldest-broker")) {
            return false;
        }
        MavenProject module = event.getProject();
        String configured = module.getProperties().getProperty(OLDEST_BROKER_TAGS, "");
        String tags = event.getSession().getUserProperties().getProperty(OLDEST_BROKER_TAGS, configured);
        return !OldestBroker.mayHaveTests(tags, Path.of(module.getBuild().getTestSourceDirectory()));
    }

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
}
