package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.saga.StepState.Snapshots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The snapshots of one instance. Each is stored once, and steps refer to it by its position. Not thread-safe. */
final class SnapshotFormat {

    static final String FIELD = "snapshots";

    private final DataFormat<?> data;
    private final List<String> texts = new ArrayList<>();
    private final Map<Object, Integer> positions = new IdentityHashMap<>(2);

    SnapshotFormat(DataFormat<?> data) {
        this.data = data;
    }

    void writeReferences(JsonGenerator step, Snapshots snapshots) throws IOException {
        if (snapshots.request() != null) {
            step.writeNumberField("requestData", position(snapshots.request()));
        }
        if (snapshots.compensation() != null) {
            step.writeNumberField("compensationData", position(snapshots.compensation()));
        }
        if (snapshots.beforeReply() != null) {
            step.writeNumberField("dataBeforeReply", position(snapshots.beforeReply()));
        }
    }

    private int position(Object snapshot) {
        return positions.computeIfAbsent(snapshot, it -> {
            String json = data.toJson(it);
            if (!texts.contains(json)) {
                texts.add(json);
            }
            return texts.indexOf(json);
        });
    }

    /** To be called after the steps. The JSON is quoted, so that no field of the data can be taken for the stamp. */
    void writeAll(JsonGenerator progress) throws IOException {
        if (!texts.isEmpty()) {
            progress.writeArrayFieldStart(FIELD);
            for (String json : texts) {
                progress.writeString(json);
            }
            progress.writeEndArray();
        }
    }

    static List<Object> readAll(JsonNode progress, DataFormat<?> data) {
        var all = new ArrayList<Object>();
        progress.path(FIELD).forEach(it -> all.add(data.read(it.asText(), StateFormat.version(progress))));
        return all;
    }

    static Snapshots readReferences(JsonNode step, List<Object> all) {
        return all.isEmpty()
                ? Snapshots.NONE
                : new Snapshots(
                        at(step.path("requestData"), all),
                        at(step.path("compensationData"), all),
                        at(step.path("dataBeforeReply"), all));
    }

    private static @Nullable Object at(JsonNode position, List<Object> all) {
        return position.isMissingNode() ? null : all.get(position.asInt());
    }
}
