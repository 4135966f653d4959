package dev.warren.internal.declarations;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.warren.internal.amqp.AsyncApi;
import dev.warren.internal.codec.ZoneIds;
import dev.warren.internal.support.Participant;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Supplies the events of one service to {@link AsyncApi}, with schemas that are generated from their records. */
public final class ServiceEvents {

    private static final Map<Class<?>, String> OPTIONAL_NUMBERS =
            Map.of(OptionalInt.class, "integer", OptionalLong.class, "integer", OptionalDouble.class, "number");

    private ServiceEvents() {}

    public static ObjectNode asyncApi(Participant participant, Collection<EventDefinition> events, ObjectMapper json) {
        ObjectNode document = json.createObjectNode().put("asyncapi", "3.0.0");
        document.putObject("info").put("title", participant.name()).put("version", "1.0.0");
        AsyncApi api = new AsyncApi(document);
        var described = events.stream()
                .filter(it -> usesWarrensExchange(participant, it.name()))
                .toList();
        for (EventDefinition event : described) {
            String name = event.name();
            api.message(
                    name,
                    event.schema().isEmpty() ? schemaOf(event.type(), json) : api.reference(event.schema()),
                    null);
            api.channel(name, name, new AsyncApi.Exchange(Participant.exchangeOf(name), "topic", null));
        }
        described.stream()
                .map(EventDefinition::name)
                .filter(name -> publishesToWarrensExchange(participant, name))
                .forEach(name -> api.send("publishes." + name, name));
        participant.bindings().forEach(it -> api.receive("consumes." + it.routingKey(), it.routingKey()));
        return document;
    }

    /** Plain JSON on other teams' exchanges has no CloudEvents headers, and its contract is not this service's. */
    private static boolean usesWarrensExchange(Participant participant, String type) {
        return publishesToWarrensExchange(participant, type)
                || participant.bindings().stream()
                        .anyMatch(it -> it.routingKey().equals(type));
    }

    private static boolean publishesToWarrensExchange(Participant participant, String type) {
        var publication = participant.routes().publications().get(type);
        return publication != null && publication.destination() == null;
    }

    private static ObjectNode schemaOf(Class<?> event, ObjectMapper json) {
        SchemaGeneratorConfigBuilder config = new SchemaGeneratorConfigBuilder(
                        json, SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
                .with(Option.EXTRA_OPEN_API_FORMAT_VALUES, Option.INLINE_ALL_SCHEMAS)
                .without(Option.SCHEMA_VERSION_INDICATOR);
        // Every component is written, if only as null.
        config.forFields().withRequiredCheck(field -> true).withNullableCheck(ServiceEvents::isNullable);
        var types = new HashSet<Class<?>>();
        config.forTypesInGeneral().withCustomDefinitionProvider((type, context) -> {
            String number = OPTIONAL_NUMBERS.get(type.getErasedType());
            if (number == null) {
                return null;
            }
            ObjectNode optional = json.createObjectNode();
            optional.putArray("type").add(number).add("null");
            return new CustomDefinition(optional, true);
        });
        config.forTypesInGeneral()
                .withTypeAttributeOverride(
                        (node, scope, context) -> types.add(scope.getType().getErasedType()));
        ObjectNode schema = new SchemaGenerator(config.build()).generateSchema(event);
        if (types.contains(ZonedDateTime.class) && ZoneIds.isEnabled(json)) {
            schema.withObjectProperty("properties")
                    .putObject(ZoneIds.PROPERTY)
                    .put("description", "The time zone ids of date-time values in this message, by JSON Pointer.")
                    .put("type", "object")
                    .putObject("additionalProperties")
                    .put("type", "string");
        }
        return schema;
    }

    private static boolean isNullable(FieldScope field) {
        return Stream.of(field.getRawMember().getAnnotatedType().getAnnotations())
                .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
    }
}
