package dev.warren.micronaut;

import io.micronaut.context.annotation.Requires;
import io.micronaut.test.context.TestContext;
import io.micronaut.test.context.TestExecutionListener;
import jakarta.inject.Singleton;

/** Keeps the methods of a {@code @MicronautTest} from seeing each other's events. */
@Singleton
@Requires(classes = TestExecutionListener.class)
@Requires(property = Backend.ENABLED, value = "false")
final class RecordingReset implements TestExecutionListener {

    private final WarrenTester tester;

    RecordingReset(WarrenTester tester) {
        this.tester = tester;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        tester.clear();
    }
}
