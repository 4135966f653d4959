package dev.warren.internal.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;

/**
 * A structured CloudEvent that was read as plain JSON. The class of its data would get the envelope's {@code id} or
 * {@code type}, and nothing in its other fields. It is not unwrapped, because a class may describe the envelope.
 */
record CloudEventEnvelope(JsonNode root) {

    static final String VERSION = "specversion";

    private static final String DATA = "data";
    private static final List<String> OPTIONAL_ATTRIBUTES = List.of("subject", "time", "datacontenttype", "dataschema");

    /**
     * @param skipped the members that the class does not know, among them the version
     * @throws ChangedValueException if the JSON is a CloudEvent, and the class may be meant for its data
     */
    void requireDescribedBy(Class<?> type, Set<String> skipped) {
        if (root.path(VERSION).isTextual() && root.has("source") && !isDescribedBy(type, skipped)) {
            throw new ChangedValueException("""
                    the message is a structured CloudEvent, whose attributes would be read instead of its data. \
                    Consume a class for the envelope, such as record Envelope(String specversion, %s data), and \
                    redrive the message""".formatted(type.getSimpleName()));
        }
    }

    private boolean isDescribedBy(Class<?> type, Set<String> skipped) {
        List<String> fields = EventClass.fields(type).map(Field::getName).toList();
        JsonNode data = root.path(DATA);
        if (fields.contains(DATA)) {
            // The data can have a field of that name too.
            return !data.has(DATA) && fields.stream().noneMatch(it -> has(data, it) && !isAttribute(it));
        }
        return isRead(DATA, skipped)
                || isRead("data_base64", skipped)
                || fields.stream().allMatch(it -> isAttribute(it) && !has(data, it));
    }

    private boolean isRead(String member, Set<String> skipped) {
        return root.has(member) && !skipped.contains(member);
    }

    private boolean isAttribute(String field) {
        return has(root, field) || OPTIONAL_ATTRIBUTES.stream().anyMatch(it -> MisnamedFields.areAlike(it, field));
    }

    private static boolean has(JsonNode object, String field) {
        return object.properties().stream().anyMatch(it -> MisnamedFields.areAlike(it.getKey(), field));
    }
}
