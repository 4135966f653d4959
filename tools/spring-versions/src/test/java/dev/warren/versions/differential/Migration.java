package dev.warren.versions.differential;

import java.util.List;

/** What the migration page tells a user to change. */
final class Migration {
    private Migration() {}

    /** One retry is enough to tell a retried failure from a rejection. */
    static String annotation(Scenario scenario, List<String> queues) {
        String attributes = "retries = 1, retryDelay = \"1ms\", transactional = " + !scenario.rule().isRemedied();
        return scenario.layout() == Scenario.Layout.MOVED_PUBLISHER
                ? "@WarrenListener(%s)".formatted(attributes)
                : "@WarrenListener(%s, %s)".formatted(scenario.attribute(queues), attributes);
    }
}
