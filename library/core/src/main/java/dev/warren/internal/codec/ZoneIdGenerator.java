package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.time.ZoneId;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the zones of one body, and writes them as {@link ZoneIds#PROPERTY} at the end of the outermost object. */
final class ZoneIdGenerator extends JsonGeneratorDelegate {

    private final Map<String, String> zones = new LinkedHashMap<>();

    /** The current field of each open object. Jackson's CBOR generator forgets it as soon as the value begins. */
    private final IdentityHashMap<JsonStreamContext, String> fields = new IdentityHashMap<>(4);

    ZoneIdGenerator(JsonGenerator generator) {
        super(generator, false);
    }

    void lastValueIsIn(ZoneId zone) {
        zones.put(pointerTo(getOutputContext()).toString(), zone.getId());
    }

    private JsonPointer pointerTo(JsonStreamContext context) {
        if (context.inRoot()) {
            return JsonPointer.empty();
        }
        JsonPointer parent = pointerTo(context.getParent());
        return context.inArray()
                ? parent.appendIndex(context.getCurrentIndex())
                : parent.appendProperty(fields.getOrDefault(context, ""));
    }

    @Override
    public void writeFieldName(String name) throws IOException {
        fields.put(getOutputContext(), name);
        delegate.writeFieldName(name);
    }

    @Override
    public void writeFieldName(SerializableString name) throws IOException {
        fields.put(getOutputContext(), name.getValue());
        delegate.writeFieldName(name);
    }

    @Override
    public void writeFieldId(long id) throws IOException {
        fields.put(getOutputContext(), Long.toString(id));
        delegate.writeFieldId(id);
    }

    @Override
    public void writeEndObject() throws IOException {
        if (!zones.isEmpty() && getOutputContext().getParent().inRoot()) {
            delegate.writeObjectFieldStart(ZoneIds.PROPERTY);
            for (var zone : zones.entrySet()) {
                delegate.writeStringField(zone.getKey(), zone.getValue());
            }
            delegate.writeEndObject();
        }
        delegate.writeEndObject();
    }
}
