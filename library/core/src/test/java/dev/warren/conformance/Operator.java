package dev.warren.conformance;

import static dev.warren.conformance.Feature.CATCH_UP;
import static dev.warren.conformance.Feature.DECIDER;
import static dev.warren.conformance.Feature.PAUSE;
import static dev.warren.conformance.Feature.RETRY_NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.outbox.WireProperties;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Pauses the receivers, and starts waiting retries and repairs sagas whenever the run waits for something. */
record Operator(FeatureSet features, ParcelSystem system) {

    static final String NAME = "alice";

    private static final String RETRIES =
            "select id, properties from outbox where exchange = 'shop.own' and said_at > now()";
    private static final String PAUSE_ROW =
            "insert into warren_pauses (service, handler, actor, since) values (?, ?, ?, now())";
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("warren.wait", Await.LIMIT.toSeconds()));

    interface Step {
        void run() throws Exception;
    }

    /** Waits until there are no findings. */
    void await(Callable<List<String>> findings) throws Exception {
        Instant end = Instant.now().plus(LIMIT);
        for (List<String> found; !(found = findings.call()).isEmpty(); Thread.sleep(250)) {
            if (Instant.now().isAfter(end)) {
                throw new AssertionError(found + "; not expected: " + system.checker.violations(false) + "; health: "
                        + system.consumers.running.stream().map(Warren::health).toList());
            }
            if (!system.consumers.running.isEmpty()) {
                attend(system.consumers.last());
            }
        }
    }

    void await(String condition, Callable<Boolean> holds) throws Exception {
        await(() -> holds.call() ? List.of() : List.of("not in time: " + condition));
    }

    private void attend(Warren warren) throws Exception {
        if (features.hasAny(Decisions.SAGA_ACTIONS)) {
            new ParcelSaga(features, system.service.failures).repair(warren.sagas());
        }
        // Retries that start during an outage would only fail again.
        if (features.has(RETRY_NOW) && !system.service.failures.isPartnerDown) {
            var retries = Sql.select(
                    system.database.direct,
                    RETRIES,
                    row -> Map.entry(row.id("id"), WireProperties.read(row.bytes("properties"))));
            for (var retry : retries) {
                if (warren.transact(it -> warren.operations().scheduledEvents().retryNow(it, retry.getKey()))) {
                    String label = String.valueOf(Headers.text(retry.getValue(), Recipient.HEADER));
                    system.service.failures.waitingForOperator.removeIf(it -> label.endsWith(it.handlerName(features)));
                }
            }
        }
    }

    /** Runs a step that sends messages. If the run has a pause, no receiver may be called for them before it ends. */
    void whilePaused(Step step) throws Exception {
        if (!features.has(PAUSE)) {
            step.run();
            return;
        }
        for (Receiver receiver : Receiver.of(features)) {
            Sql.update(system.database.direct, PAUSE_ROW, ParcelService.NAME, receiver.handlerName(features), NAME);
        }
        refreshPauses();
        if (features.has(DECIDER) && !system.consumers.running.isEmpty()) {
            await("the decider stops consuming", () -> !system.broker.isConsumed(ParcelService.NAME + ".events"));
        }
        int calls = system.service.failures.calls.get();
        step.run();
        // The manual says that a paused decider still catches up.
        if (!features.has(DECIDER) || !features.has(CATCH_UP)) {
            await("messages wait", () -> system.service.failures.calls.get() > calls || messagesWait());
            assertThat(system.service.failures.calls)
                    .as("calls during the pause")
                    .hasValue(calls);
        }
        Sql.update(system.database.direct, "delete from warren_pauses");
        refreshPauses();
    }

    private boolean messagesWait() throws Exception {
        return !system.broker.backlog().isEmpty()
                || !system.database
                        .select("select id from outbox where exchange = 'shop.own'")
                        .isEmpty();
    }

    private void refreshPauses() throws Exception {
        for (Warren instance : system.consumers.running) {
            instance.operations().pauses().orElseThrow().refresh();
        }
    }
}
