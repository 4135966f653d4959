package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the updates and replies that an instance keeps under their event names, and reads them through the upcasts.
 * The result of a call has no name, and earlier versions of Warren stored none.
 */
record KeptEvents(SagaModel<?> model, DataFormat<?> data, SagaEventTypes types) {

    private static final String JSON = "reply";
    private static final String NAME = "event";

    void write(JsonGenerator step, Object kept) throws IOException {
        step.writeStringField(JSON, data.toJson(kept));
        if (types.names().containsKey(kept.getClass())) {
            step.writeStringField(NAME, types.name(kept.getClass()));
        }
    }

    /**
     * Returns what a stored step keeps, or null. Most instances that have not started never will, so they give up an event
     * that the saga no longer consumes in any version.
     *
     * @param step its current name
     */
    @Nullable
    Object read(String step, JsonNode stored, SagaStatus status) {
        if (!stored.has(JSON) || !(status.isActive() || status == SagaStatus.NOT_STARTED)) {
            return null;
        }
        Class<?> type = storedType(step, stored);
        if (type == null) {
            String name = SagaEventTypes.withoutVersion(stored.path(NAME).asText());
            if (status.isActive()
                    || expected(step)
                            .anyMatch(it -> SagaEventTypes.withoutVersion(types.name(it))
                                    .equals(name))) {
                throw unknown(step, stored);
            }
            return null;
        }
        String json = stored.get(JSON).asText();
        Object event = data.read(json, type);
        if (!stored.has(NAME)) {
            if (types.upcasts().containsValue(type) && !fields(json).equals(fields(data.toJson(event)))) {
                throw unknown(step, stored);
            }
            return event;
        }
        try {
            return types.upcast().apply(event);
        } catch (RuntimeException e) {
            throw new UnreadableStateException("keeps an event %s whose upcast throws %s"
                    .formatted(types.name(type), e.getClass().getName()));
        }
    }

    /** @throws UnreadableStateException if reading the instance would lose a kept event or one of its fields */
    void requireNoLoss(JsonNode progress) {
        for (var entry : progress.path("steps").properties()) {
            String step = StepNames.renamed(entry.getKey(), model.renamedSteps());
            JsonNode stored = entry.getValue();
            if (stored.has(JSON) && !model.removedSteps().contains(StepNames.base(step))) {
                Class<?> type = storedType(step, stored);
                if (type == null) {
                    throw unknown(step, stored);
                }
                data.requireNoLoss(stored.get(JSON).asText(), type, "Keep the field, or add a version with an upcast");
            }
        }
    }

    /** Returns the class from which the JSON was written, or null if the saga has no use for it. */
    private @Nullable Class<?> storedType(String step, JsonNode stored) {
        String name = stored.path(NAME).textValue();
        if (name != null) {
            return expected(step).anyMatch(types.current(name)::equals)
                    ? types.classes().get(name)
                    : null;
        }
        String update = StepNames.eventOfEarlyUpdate(step);
        return expected(step)
                .filter(it -> update == null || it.getSimpleName().equals(update))
                .findFirst()
                .orElse(null);
    }

    private Stream<Class<?>> expected(String step) {
        if (StepNames.isLateMessage(step)) {
            return model.steps().stream().flatMap(Step::replies);
        }
        return StepNames.eventOfEarlyUpdate(step) != null
                ? model.updates().keySet().stream()
                : model.steps().stream()
                        .filter(it -> it.name().equals(StepNames.base(step)))
                        .flatMap(it -> Stream.ofNullable(it.success()))
                        .map(Step.Success::type);
    }

    private static List<String> fields(String json) {
        return DataFormat.parse(json).properties().stream()
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static UnreadableStateException unknown(String step, JsonNode stored) {
        String update = StepNames.eventOfEarlyUpdate(step);
        String use = update == null ? "a reply for step " + StepNames.base(step) : "the update " + update;
        return new UnreadableStateException(
                stored.has(NAME)
                        ? "keeps %s as %s, which the saga no longer uses there. Add an upcast, or continue to consume it"
                                .formatted(use, stored.get(NAME).asText())
                        : "keeps %s without an event name. Restore its class until such instances have used it"
                                .formatted(use));
    }
}
