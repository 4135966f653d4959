package dev.warren.conformance;

import static dev.warren.conformance.Feature.CATCH_UP;
import static dev.warren.conformance.Feature.DECIDER;
import static dev.warren.conformance.Feature.NON_TRANSACTIONAL;
import static dev.warren.conformance.Feature.PAUSE;
import static dev.warren.conformance.Feature.RETRY_NOW;
import static dev.warren.conformance.Feature.SEVERAL_INSTANCES;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Warren;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.spi.Operations;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** Pauses the receivers, and starts waiting retries and repairs sagas whenever the run waits for something. */
record Operator(FeatureSet features, ParcelSystem system) {

    static final String NAME = "alice";

    private static final String RETRIES =
            "select id, properties, said_at from outbox where exchange = 'shop.own' and said_at > now()";
    private static final String PAUSE_ROW =
            "insert into warren_pauses (service, handler, actor, since) values (?, ?, ?, now())";
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("warren.wait", Await.LIMIT.toSeconds()));

    private record Retry(UUID id, BasicProperties properties, Instant due) {}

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
            new ParcelSaga(system.service).repair(warren.sagas());
        }
        // Retries that start during an outage would only fail again.
        if (features.has(RETRY_NOW) && !system.service.failures.isPartnerDown) {
            var retries = Sql.select(
                    system.database.direct,
                    RETRIES,
                    row -> new Retry(row.id("id"), WireProperties.read(row.bytes("properties")), row.time("said_at")));
            for (var retry : retries) {
                retryNow(warren, retry);
            }
        }
    }

    private void retryNow(Warren warren, Retry retry) throws Exception {
        String label = String.valueOf(Headers.text(retry.properties(), Recipient.HEADER));
        boolean waitsAnHour = retry.due().isAfter(Instant.now().plus(Duration.ofMinutes(30)));
        // The timer of a short delay sends the message too, and two instances could handle both copies at once.
        if (!waitsAnHour
                && features.has(NON_TRANSACTIONAL)
                && features.has(SEVERAL_INSTANCES)
                && !label.endsWith(Receiver.SAGA.handlerName(features))) {
            return;
        }
        if (warren.transact(
                it -> warren.unwrap(Operations.class).scheduledEvents().retryNow(it, retry.id()))) {
            system.service.failures.waitingForOperator.removeIf(it -> label.endsWith(it.handlerName(features)));
            if (waitsAnHour) {
                system.service.observations.note(RETRY_NOW);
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
            int others = features.has(Feature.DIFFERENT_HANDLERS) ? 1 : 0;
            await(
                    "the decider stops consuming",
                    () -> system.broker.channel.consumerCount(ParcelService.QUEUE) <= others);
        }
        // As documented, a paused decider still catches up.
        boolean ignoresPause = features.has(DECIDER) && features.has(CATCH_UP) && system.consumers.running.isEmpty();
        int calls = system.service.failures.calls.get();
        step.run();
        if (!ignoresPause) {
            await("messages wait", () -> system.service.failures.calls.get() > calls || messagesWait());
            assertThat(system.service.failures.calls)
                    .as("calls during the pause")
                    .hasValue(calls);
            system.service.observations.note(PAUSE);
        }
        Sql.update(system.database.direct, "delete from warren_pauses");
        refreshPauses();
    }

    /**
     * Returns whether messages wait for each receiver in a queue without consumers. For a handler without its own
     * queue, they wait in the outbox. A message in a consumed queue proves nothing, because it may be about to arrive.
     */
    private boolean messagesWait() throws Exception {
        String postponed =
                "select from outbox where said_at > now() and routing_key = split_part(exchange, '.', 1) || '.events' limit 1";
        int waiting = Sql.select(system.database.direct, postponed, row -> true).size();
        for (String queue : system.broker.queuesOfService()) {
            var state = system.broker.channel.queueDeclarePassive(queue);
            waiting += state.getMessageCount() > 0 && state.getConsumerCount() == 0 ? 1 : 0;
        }
        return waiting >= Receiver.of(features).size();
    }

    private void refreshPauses() throws Exception {
        for (Warren instance : system.consumers.running) {
            instance.unwrap(Operations.class).pauses().orElseThrow().refresh();
        }
    }
}
