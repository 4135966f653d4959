package dev.warren.internal.declarations;

import dev.warren.internal.recovery.Subscriber;
import dev.warren.internal.saga.Programs;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Describes what sagas would repeat if a recovery delivered an event that was handled before a restore. */
public final class SagaRecoveryWarnings {

    private static final List<String> OF_HANDLERS = List.of(
            "If a recovered handler starts a saga, its participants may act on its commands a second time. If the handler publishes the event that starts it, its calls also get new idempotency keys");

    private static final List<String> OF_OTHER_INSTANCES = List.of(
            "If a saga of another instance starts again, its participants may act on its commands a second time");

    private static final String COMPENSATED =
            "An instance of saga %s that was compensated before the restore can now complete, although its calls stay undone";

    private final List<String> ofHandlers = new ArrayList<>(OF_HANDLERS);

    /** For each saga's handler name, the warnings for an event type. */
    private final Map<String, Function<String, List<String>>> bySaga = new HashMap<>();

    public SagaRecoveryWarnings(Programs programs, Events events) {
        for (String saga : programs.names()) {
            var warning = List.of(
                    "Saga %s will send its commands with new ids, so its participants may act on them a second time"
                            .formatted(saga));
            SagaModel<?> model = programs.model(saga).orElse(null);
            if (model == null) {
                bySaga.put(Programs.handlerName(saga), type -> warning);
                continue;
            }
            // An instance that the backup has keeps the ids of its commands.
            var starts = model.starts().keySet().stream()
                    .map(it -> withoutVersion(events.definition(it).name()))
                    .toList();
            boolean hasCommands =
                    model.steps().stream().flatMap(Step::actions).anyMatch(Step.Publish.class::isInstance);
            var ofStart = new ArrayList<>(hasCommands ? warning : List.of());
            if (model.steps().stream().anyMatch(it -> it.isCall() && it.compensation() != null)) {
                ofStart.add(COMPENSATED.formatted(saga));
                ofHandlers.add(COMPENSATED.formatted(saga));
            }
            bySaga.put(Programs.handlerName(saga), type -> starts.contains(withoutVersion(type)) ? ofStart : List.of());
        }
    }

    public List<String> of(Subscriber subscriber) {
        if (!Programs.isSaga(subscriber.handler())) {
            return bySaga.isEmpty() ? List.of() : ofHandlers;
        }
        return bySaga.getOrDefault(subscriber.handler(), type -> OF_OTHER_INSTANCES)
                .apply(subscriber.type());
    }

    /** Earlier versions reach the saga through upcasts. */
    private static String withoutVersion(String type) {
        return type.substring(0, type.lastIndexOf('.') + 1);
    }
}
