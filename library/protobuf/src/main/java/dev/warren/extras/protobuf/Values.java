package dev.warren.extras.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import dev.warren.internal.codec.ZoneIds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns the values of JSON into those of Protobuf and back. Pure. */
final class Values {

    private Values() {}

    /** Fields that are not known are passed over, as a version may gain some. */
    static Map<String, Object> json(List<Field> fields, DynamicMessage message) {
        var json = new LinkedHashMap<String, Object>();
        for (Field field : fields) {
            var described = message.getDescriptorForType().findFieldByNumber(field.number());
            boolean isThere = field.isRepeated()
                    ? field.isRequired() || message.getRepeatedFieldCount(described) > 0
                    : message.hasField(described);
            if (isThere) {
                json.put(field.property(), json(field, message.getField(described)));
            }
        }
        return json;
    }

    private static Object json(Field field, Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(it -> json(field, it)).toList();
            case DynamicMessage message -> json(field.fields(), message);
            case Double number
            when !Double.isFinite(number) ->
                throw new IllegalArgumentException("%s must be finite but was %s".formatted(field.property(), number));
            default -> value;
        };
    }

    /** Null is left out; a property without a field is refused, as it would be lost. */
    static DynamicMessage message(List<Field> fields, Descriptor type, JsonNode json) {
        require(json.isObject(), type.getFullName(), "an object", json);
        var message = DynamicMessage.newBuilder(type);
        for (var property : json.properties()) {
            JsonNode value = property.getValue();
            // A Protobuf schema has no field for zone ids; the times keep their offsets.
            if (value.isNull() || property.getKey().equals(ZoneIds.PROPERTY)) {
                continue;
            }
            Field field = fields.stream()
                    .filter(it -> it.property().equals(property.getKey()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "%s has no field for the property %s: add the property to the schema"
                                    .formatted(type.getFullName(), property.getKey())));
            var described = type.findFieldByNumber(field.number());
            if (field.isRepeated()) {
                require(value.isArray(), described.getFullName(), "an array", value);
                value.forEach(it -> message.addRepeatedField(described, value(field, described, it)));
            } else {
                message.setField(described, value(field, described, value));
            }
        }
        return message.build();
    }

    private static Object value(Field field, FieldDescriptor described, JsonNode json) {
        Object value = switch (field.type()) {
            case TYPE_MESSAGE -> message(field.fields(), described.getMessageType(), json);
            case TYPE_INT64 -> json.isIntegralNumber() && json.canConvertToLong() ? json.longValue() : null;
            case TYPE_DOUBLE -> json.isNumber() ? json.doubleValue() : null;
            case TYPE_BOOL -> json.isBoolean() ? json.booleanValue() : null;
            default -> json.textValue();
        };
        if (value == null) {
            throw wrong(described.getFullName(), field.typeName(), json);
        }
        return value;
    }

    private static void require(boolean isSo, String field, String type, JsonNode json) {
        if (!isSo) {
            throw wrong(field, type, json);
        }
    }

    private static IllegalArgumentException wrong(String field, String type, JsonNode json) {
        return new IllegalArgumentException(
                "%s must be %s but was %s: change the record or the schema so that their types match"
                        .formatted(field, type, json.getNodeType()));
    }
}
