package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.ContractModule;
import dev.warren.events.EventType;
import dev.warren.events.ExactRate;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentId;
import dev.warren.events.TaxRate;
import dev.warren.events.UserId;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Drafts the JSON Schema of an event's record. A field of the earlier version keeps its schema. A new field gets its
 * JSON type, but none of the limits that the record's constructor checks.
 */
final class SchemaDraft {

    private static final ObjectMapper JSON = new ObjectMapper().registerModule(ContractModule.forEvents());

    private static final Map<Class<?>, String> SHARED = Map.of(
            Money.class, "money",
            OrderId.class, "orderId",
            UserId.class, "userId",
            PaymentId.class, "paymentId",
            NotificationId.class, "notificationId");

    private static final Set<Class<?>> INTEGERS = Set.of(int.class, Integer.class, long.class, Long.class);
    private static final Set<Class<?>> BOOLEANS = Set.of(boolean.class, Boolean.class);
    private static final Set<Class<?>> RECORDS_AS_TEXT = Set.of(TaxRate.class, ExactRate.class);

    private SchemaDraft() {}

    static ObjectNode of(EventType type, JsonNode earlier) {
        ObjectNode schema = earlier.deepCopy();
        schema.put("$id", type.dataSchema().toString());
        addFields(schema, type.eventClass(), earlier.path("properties"));
        return schema;
    }

    private static void addFields(ObjectNode schema, Class<?> shape, JsonNode earlierFields) {
        ArrayNode required = schema.putArray("required");
        ObjectNode fields = schema.putObject("properties");
        for (RecordComponent component : shape.getRecordComponents()) {
            String name = component.getName();
            if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                required.add(name);
            }
            if (earlierFields.has(name)) {
                fields.set(name, earlierFields.get(name));
            } else {
                String words = name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
                fields.set(name, schemaOf(component.getGenericType()).put("description", "The " + words + "."));
            }
        }
    }

    private static ObjectNode schemaOf(Type type) {
        ObjectNode schema = JSON.createObjectNode();
        if (type instanceof ParameterizedType list) {
            schema.put("type", "array").set("items", schemaOf(list.getActualTypeArguments()[0]));
            return schema;
        }
        Class<?> value = (Class<?>) type;
        if (SHARED.containsKey(value)) {
            schema.put("$ref", "urn:warren:schema:common#/$defs/" + SHARED.get(value));
        } else if (value.isEnum()) {
            ArrayNode constants = schema.putArray("enum");
            for (Object constant : value.getEnumConstants()) {
                if (!((Enum<?>) constant).name().equals("UNRECOGNIZED")) {
                    constants.add(JSON.convertValue(constant, String.class));
                }
            }
        } else if (value.isRecord() && !RECORDS_AS_TEXT.contains(value)) {
            schema.put("title", value.getSimpleName()).put("type", "object");
            addFields(schema, value, JSON.createObjectNode());
        } else if (INTEGERS.contains(value)) {
            schema.put("type", "integer");
        } else {
            schema.put("type", BOOLEANS.contains(value) ? "boolean" : "string");
        }
        return schema;
    }
}
