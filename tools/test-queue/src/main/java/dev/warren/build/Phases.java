package dev.warren.build;

import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;

/** Limits a module's build to the phases that produce its jar or, later, to those that test and check it. */
@Named
@Singleton
final class Phases implements ProjectExecutionListener {
    private volatile boolean testing;

    void selectTests() {
        testing = true;
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
        event.getExecutionPlan()
                .removeIf(step -> String.valueOf(step.getLifecyclePhase()).matches(".*test.*|verify") != testing);
    }

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
}
