package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Converts a {@link SagaState} to its columns and back. Steps are stored by name, and default values are left out. */
final class StateFormat<T> {

    final DefinitionChanges<T> changes;
    private final SagaModel<T> model;
    private final DataFormat<T> data;
    private final KeptEvents kept;
    private final Occurrences<T> steps;

    StateFormat(SagaModel<T> model, Occurrences<T> steps, DataFormat<T> data, KeptEvents kept) {
        this.kept = kept;
        this.model = model;
        this.data = data;
        this.steps = steps;
        changes = new DefinitionChanges<>(model, steps);
    }

    Program.Columns write(SagaState<T> state, Map<String, String> formerNames, @Nullable String readable) {
        T value = state.data();
        String progress = DataFormat.generate(json -> {
            json.writeStartObject();
            json.writeNumberField("version", data.version());
            put(json, "status", state.status().name());
            put(json, "sequence", state.sequence());
            put(json, "ended", state.ended());
            put(json, "reason", state.reason());
            put(json, "committed", state.status().isActive() && steps.isCommitted(state));
            var snapshots = new SnapshotFormat(data);
            json.writeObjectFieldStart("steps");
            for (var step : state.steps().entrySet()) {
                json.writeObjectFieldStart(StepNames.renamed(step.getKey(), formerNames));
                write(json, step.getValue());
                snapshots.writeReferences(json, step.getValue().snapshots());
                json.writeEndObject();
            }
            json.writeEndObject();
            snapshots.writeAll(json);
            writeReminders(json, state, formerNames);
            json.writeEndObject();
        });
        return new Program.Columns(value == null ? null : data.write(value, readable), progress);
    }

    private void writeReminders(JsonGenerator json, SagaState<T> state, Map<String, String> formerNames)
            throws IOException {
        var owners = new TreeSet<String>();
        for (String name : state.steps().keySet()) {
            if (StepNames.ownerOfReminder(name) != null) {
                owners.add(StepNames.base(name));
            }
        }
        if (!owners.isEmpty()) {
            json.writeObjectFieldStart("reminders");
            for (String owner : owners) {
                json.writeArrayFieldStart(StepNames.renamed(owner, formerNames));
                ReminderFormat.write(json, Objects.requireNonNull(steps.definedAs(owner)), kept.types());
                json.writeEndArray();
            }
            json.writeEndObject();
        }
    }

    private void write(JsonGenerator json, StepState step) throws IOException {
        put(json, "status", step.status().name());
        put(json, "attempts", step.attempts());
        put(json, "succeeded", step.succeeded());
        put(json, "round", step.round());
        put(json, "compensations", step.compensations());
        put(json, "sent", step.sent());
        put(json, "due", step.due() == null ? null : step.due().toEpochMilli());
        if (step.reply() != null) {
            kept.write(json, step.reply());
        }
        put(json, "problem", step.problem());
    }

    private static void put(JsonGenerator json, String field, @Nullable Object value) throws IOException {
        if (value instanceof String text) {
            json.writeStringField(field, text);
        } else if (value instanceof Number number && number.longValue() != 0) {
            json.writeNumberField(field, number.longValue());
        } else if (Boolean.TRUE.equals(value)) {
            json.writeBooleanField(field, true);
        }
    }

    SagaState<T> read(@Nullable String json, JsonNode progress) {
        if (!progress.has("steps")) {
            throw new UnreadableStateException("was stored by a hand-written decider. Give the saga another name");
        }
        var status = SagaStatus.valueOf(progress.path("status").asText());
        var states = new HashMap<String, StepState>();
        var reminders = new HashMap<String, Map<String, StepState>>();
        List<Object> snapshots = SnapshotFormat.readAll(progress, data);
        for (var stored : progress.path("steps").properties()) {
            String name = StepNames.renamed(stored.getKey(), model.renamedSteps());
            String base = StepNames.base(name);
            Step<T> step = steps.definedAs(base);
            String update = StepNames.eventOfEarlyUpdate(name);
            if (step != null && fits(step, name, stored.getValue())) {
                var target = StepNames.ownerOfReminder(name) == null
                        ? states
                        : reminders.computeIfAbsent(StepNames.base(stored.getKey()), it -> new HashMap<>());
                target.put(name, read(kept.read(name, stored.getValue(), status), stored.getValue(), snapshots));
            } else if (name.equals(SagaState.END) || StepNames.isLateMessage(name)) {
                states.put(name, read(kept.read(name, stored.getValue(), status), stored.getValue(), snapshots));
            } else if (update != null) {
                Object event = kept.read(name, stored.getValue(), status);
                if (event != null) {
                    states.put(StepNames.withEvent(name, event.getClass()), read(event, stored.getValue(), snapshots));
                }
            } else if (model.removedSteps().contains(name) && wasLoop(stored.getValue())) {
                // Its count stays, so that no iteration gets a number, and with it an idempotency key, twice.
                int iterations = stored.getValue().path("attempts").asInt();
                states.put(name, StepChange.counted(StepState.Status.SKIPPED, iterations));
            } else if (status.isActive() && !model.removedSteps().contains(base)) {
                boolean waits = stepStatus(stored.getValue()).isWaiting();
                throw new UnreadableStateException((step == null
                                ? "%1$s step %2$s, which the saga no longer has. Add renamedStep(\"%2$s\", …) or removedStep(\"%2$s\")"
                                : "%1$s step %2$s, which has moved into or out of a list or loop. Give it a new name, and add removedStep(\"%2$s\")")
                        .formatted(waits ? "waits in" : "has passed", base));
            }
        }
        reminders.forEach((owner, pending) -> states.putAll(readReminders(owner, pending, progress)));
        var saga = new SagaState<>(
                status,
                json == null ? null : data.read(json, version(progress)),
                states,
                progress.path("reason").textValue(),
                progress.path("ended").asBoolean(),
                progress.path("sequence").asLong());
        if (!status.isActive()) {
            return saga;
        }
        changes.requireFit(saga, progress.path("committed").asBoolean());
        return new PassedSteps<>(model, steps).resolve(saga);
    }

    /** Any other step that was sent and has ended has succeeded or was given up. */
    private static boolean wasLoop(JsonNode stored) {
        return stored.has("attempts")
                && !stored.has("succeeded")
                && !stored.has("round")
                && stepStatus(stored) != StepState.Status.RUNNING
                && stepStatus(stored) != StepState.Status.FAILED
                && stepStatus(stored) != StepState.Status.TO_COMPENSATE;
    }

    private Map<String, StepState> readReminders(
            String storedOwner, Map<String, StepState> pending, JsonNode progress) {
        Step<T> step = Objects.requireNonNull(steps.definedAs(StepNames.renamed(storedOwner, model.renamedSteps())));
        JsonNode written = progress.path("reminders").path(storedOwner);
        if (!written.isMissingNode()) {
            return ReminderFormat.relocate(step, written, pending, kept.types());
        }
        String writer = progress.path("instance").path("definition").asText();
        if (ReminderFormat.fit(step, pending)
                || writer.equals(Fingerprint.of(model, model.replyMatching()).fingerprint())) {
            return pending;
        }
        throw new UnreadableStateException(
                ("waits in step %s, whose reminders have changed since an earlier version of Warren scheduled them."
                                + " Keep them until such instances have left the step")
                        .formatted(step.name()));
    }

    /** Returns whether a stored name has an item or iteration exactly if the step has them. */
    private static boolean fits(Step<?> step, String name, JsonNode stored) {
        boolean isUnexpandedList = step.flow().items() != null && !stored.has("attempts") && name.equals(step.name());
        return isUnexpandedList || name.contains("[") == step.flow().recurs();
    }

    Map<String, String> formerNames(JsonNode progress) {
        if (model.renamedSteps().isEmpty()) {
            return Map.of();
        }
        JsonNode stored = progress.path("steps");
        var names = new HashMap<String, String>();
        model.renamedSteps().forEach((former, current) -> {
            if (stored.properties().stream()
                    .anyMatch(it -> StepNames.base(it.getKey()).equals(former))) {
                names.put(current, former);
            }
        });
        return names;
    }

    private StepState read(@Nullable Object reply, JsonNode node, List<Object> snapshots) {

        return new StepState(
                stepStatus(node),
                node.path("attempts").asInt(),
                node.path("succeeded").asBoolean(),
                node.path("round").asInt(),
                node.path("compensations").asInt(),
                node.path("sent").asBoolean(),
                node.has("due") ? Instant.ofEpochMilli(node.get("due").asLong()) : null,
                reply,
                node.path("problem").textValue(),
                SnapshotFormat.readReferences(node, snapshots));
    }

    private static StepState.Status stepStatus(JsonNode step) {
        return StepState.Status.valueOf(step.path("status").asText());
    }

    void requireNoLoss(@Nullable String json, JsonNode progress) {
        if (json != null) {
            data.requireNoLoss(json, version(progress));
            progress.path(SnapshotFormat.FIELD).forEach(it -> data.requireNoLoss(it.asText(), version(progress)));
        }
    }

    /** Up to format 15, an instance can have a false version in the first fields, which kept older releases from it. */
    static int version(JsonNode progress) {
        return progress.path("actualVersion")
                .asInt(progress.path("dataVersion")
                        .asInt(progress.path("version").asInt(1)));
    }
}
