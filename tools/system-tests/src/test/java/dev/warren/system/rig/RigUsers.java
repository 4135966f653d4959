package dev.warren.system.rig;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Knows which test classes of a run still need a {@link SharedRig}. JUnit loads this listener as a service. */
public final class RigUsers implements TestExecutionListener {
    private static final Set<Class<?>> UNFINISHED = new HashSet<>();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        synchronized (UNFINISHED) {
            plan.getRoots().stream()
                    .flatMap(engine -> plan.getChildren(engine).stream())
                    .flatMap(tests -> classOf(tests).stream())
                    .filter(RigUsers::usesRig)
                    .forEach(UNFINISHED::add);
        }
    }

    @Override
    public void executionSkipped(TestIdentifier tests, String reason) {
        classOf(tests).forEach(RigUsers::finish);
    }

    /** Records that the class has ended, and returns whether no other class needs its rig. */
    static boolean finish(Class<?> tests) {
        synchronized (UNFINISHED) {
            return UNFINISHED.remove(tests)
                    && UNFINISHED.stream().map(SharedRig::name).noneMatch(SharedRig.name(tests)::equals);
        }
    }

    private static List<Class<?>> classOf(TestIdentifier tests) {
        return tests.getSource().orElse(null) instanceof ClassSource source
                ? List.of(source.getJavaClass())
                : List.of();
    }

    private static boolean usesRig(Class<?> tests) {
        return AnnotationSupport.findRepeatableAnnotations(tests, ExtendWith.class).stream()
                .anyMatch(extensions -> List.of(extensions.value()).contains(SharedRig.class));
    }
}
