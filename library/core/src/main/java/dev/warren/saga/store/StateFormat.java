package dev.warren.saga.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a {@link SagaState} to its columns and back. Steps are stored by name, and default values are left out. */
final class StateFormat<T> {

    private final SagaModel<T> model;
    private final DataFormat<T> data;
    private final Map<String, Step<T>> steps = new HashMap<>();

    StateFormat(SagaModel<T> model, DataFormat<T> data) {
        this.model = model;
        this.data = data;
        model.steps().forEach(step -> steps.put(step.name(), step));
    }

    Program.Columns write(SagaState<T> state, Map<String, String> formerNames) {
        ObjectNode progress = DataFormat.JSON
                .createObjectNode()
                .put("version", data.version())
                .put("status", state.status().name())
                .put("sequence", state.sequence());
        put(progress, "ended", state.ended());
        put(progress, "reason", state.reason());
        ObjectNode all = progress.putObject("steps");
        state.steps().forEach((name, step) -> {
            ObjectNode node = all.putObject(formerNames.getOrDefault(name, name))
                    .put("status", step.status().name());
            put(node, "attempts", step.attempts());
            put(node, "succeeded", step.succeeded());
            put(node, "round", step.round());
            put(node, "compensations", step.compensations());
            put(node, "sent", step.sent());
            put(node, "due", step.due() == null ? null : step.due().toEpochMilli());
            put(node, "reply", step.reply() == null ? null : data.toJson(step.reply()));
            put(node, "problem", step.problem());
        });
        return new Program.Columns(state.data() == null ? null : data.write(state.data()), progress.toString());
    }

    private static void put(ObjectNode node, String field, @Nullable Object value) {
        if (value instanceof String text) {
            node.put(field, text);
        } else if (value instanceof Number number && number.longValue() != 0) {
            node.put(field, number.longValue());
        } else if (Boolean.TRUE.equals(value)) {
            node.put(field, true);
        }
    }

    SagaState<T> read(Program.Columns columns) {
        JsonNode progress = DataFormat.parse(columns.progress());
        if (!progress.has("steps")) {
            throw new UnreadableStateException("was stored by a hand-written decider. Give the saga another name");
        }
        var status = SagaStatus.valueOf(progress.path("status").asText());
        var states = new HashMap<String, StepState>();
        for (var stored : progress.path("steps").properties()) {
            Step<T> step = steps.get(model.renamedSteps().getOrDefault(stored.getKey(), stored.getKey()));
            if (step != null) {
                states.put(step.name(), read(step, stored.getValue()));
            } else if (status.isActive() && !model.removedSteps().contains(stored.getKey())) {
                boolean waits = stepStatus(stored.getValue()).isWaiting();
                throw new UnreadableStateException(
                        "%1$s step %2$s, which the saga no longer has. Add renamedStep(\"%2$s\", …) or removedStep(\"%2$s\")"
                                .formatted(waits ? "waits in" : "has passed", stored.getKey()));
            }
        }
        return new SagaState<>(
                status,
                columns.data() == null ? null : data.read(columns.data(), version(progress)),
                states,
                progress.path("reason").textValue(),
                progress.path("ended").asBoolean(),
                progress.path("sequence").asLong());
    }

    Map<String, String> formerNames(Program.Columns columns) {
        if (model.renamedSteps().isEmpty()) {
            return Map.of();
        }
        JsonNode stored = DataFormat.parse(columns.progress()).path("steps");
        var names = new HashMap<String, String>();
        model.renamedSteps().forEach((former, current) -> {
            if (stored.has(former)) {
                names.put(current, former);
            }
        });
        return names;
    }

    private StepState read(Step<T> step, JsonNode node) {
        String reply = node.path("reply").textValue();
        Class<?> replyType = step.completedBy();
        return new StepState(
                stepStatus(node),
                node.path("attempts").asInt(),
                node.path("succeeded").asBoolean(),
                node.path("round").asInt(),
                node.path("compensations").asInt(),
                node.path("sent").asBoolean(),
                node.has("due") ? Instant.ofEpochMilli(node.get("due").asLong()) : null,
                reply == null || replyType == null ? null : data.read(reply, replyType),
                node.path("problem").textValue());
    }

    private static StepState.Status stepStatus(JsonNode step) {
        return StepState.Status.valueOf(step.path("status").asText());
    }

    void requireNoLoss(Program.Columns columns) {
        if (columns.data() != null) {
            data.requireNoLoss(columns.data(), version(DataFormat.parse(columns.progress())));
        }
    }

    static int version(JsonNode progress) {
        return progress.path("version").asInt(1);
    }
}
