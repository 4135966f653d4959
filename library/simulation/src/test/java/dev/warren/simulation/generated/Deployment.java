package dev.warren.simulation.generated;

import static java.time.Duration.ofSeconds;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/**
 * The service that runs the sagas, in one release.
 *
 * @param refused the sagas that keep their previous definition, because the release check has refused the change
 */
record Deployment(List<Family> families, Participants participants, Release<?> release, Set<String> refused) {

    /** A process declares a queue for each saga whenever it connects. */
    static final Duration STARTUP_LIMIT = Duration.ofMinutes(10);

    /** A saga that consumes no event has no handler. */
    List<String> handlers() {
        return families.stream()
                .flatMap(family -> family.plans.stream().map(it -> release.define(it, family)))
                .filter(it -> !it.model().consumed().isEmpty())
                .map(it -> "saga." + it.name())
                .toList();
    }

    WarrenBuilder service(DataSource database) {
        var service = Warren.service("sagas")
                .database(database)
                .startupTimeout(STARTUP_LIMIT)
                .set("messaging.outbox.claim-age", ofSeconds(1))
                .set("messaging.effect-concurrency", 32)
                .effect(Steps.PERFORM.handledBy(participants::call))
                .effect(Steps.UNDO, (undo, key) -> participants.call(undo, key));
        for (Family family : families) {
            for (Plan plan : family.plans) {
                service.saga((refused.contains(plan.name()) ? release.withoutChanges() : release).define(plan, family));
            }
            family.declare(service, release);
        }
        return service;
    }
}
