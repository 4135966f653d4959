package dev.warren.build;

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

    private final Map<String, Predicate<MojoExecution>> selected = new ConcurrentHashMap<>();

    void select(MavenProject module, Predicate<MojoExecution> steps) {
        selected.put(module.getId(), steps);
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
        event.getExecutionPlan()
                .removeIf(selected.getOrDefault(event.getProject().getId(), TESTS.negate())
                        .negate());
    }

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
}
