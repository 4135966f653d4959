package dev.warren.versions.differential;

import java.util.List;

/** What the migration page tells a user to change. */
final class Migration {
    private Migration() {}

    /** One retry is enough to tell a retried failure from a rejection. */
    static String annotation(Scenario scenario, List<String> queues) {
        String retries = "retries = 1, retryDelay = \"1ms\"";
        return scenario.layout() == Scenario.Layout.MOVED_PUBLISHER
                ? "@WarrenListener(%s, transactional = %s)".formatted(retries, !scenario.rule().isRemedied())
                : "@WarrenListener(%s, %s, transactional = %s)"
                        .formatted(scenario.attribute(queues), retries, !scenario.rule().annotation.isEmpty());
    }
}
