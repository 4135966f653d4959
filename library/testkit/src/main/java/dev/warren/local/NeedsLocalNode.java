package dev.warren.local;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test that starts a RabbitMQ node if RabbitMQ is not installed, except with {@code CI=true}. */
public final class NeedsLocalNode implements ExecutionCondition {

    public static boolean isAvailable() {
        return RabbitInstallation.find().isPresent() || "true".equals(System.getenv("CI"));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return isAvailable()
                ? ConditionEvaluationResult.enabled("RabbitMQ is installed or required")
                : ConditionEvaluationResult.disabled(TestTool.RABBITMQ.howToGet());
    }
}
