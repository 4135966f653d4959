package dev.warren;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.warren.messaging.Participant;
import dev.warren.messaging.topology.AsyncApi;
import java.util.Map;
import java.util.stream.Stream;

/** Supplies the events of one service to {@link AsyncApi}, with schemas that are generated from their records. */
final class ServiceEvents {

    private ServiceEvents() {}

    /** @param events by name; those that do not begin with the participant's noun are consumed only */
    static ObjectNode asyncApi(Participant participant, Map<String, Class<?>> events, ObjectMapper json) {
        ObjectNode document = json.createObjectNode().put("asyncapi", "3.0.0");
        document.putObject("info").put("title", participant.name()).put("version", "1.0.0");
        AsyncApi api = new AsyncApi(document);
        SchemaGenerator schemas = schemaGenerator(json);
        events.forEach((name, event) -> {
            String uri = event.getAnnotation(Event.class).schema();
            api.message(name, uri.isEmpty() ? schemas.generateSchema(event) : api.reference(uri), null);
            api.channel(name, name, new AsyncApi.Exchange(exchangeOf(name), "topic", null));
        });
        events.keySet().stream()
                .filter(name -> exchangeOf(name).equals(participant.exchange()))
                .forEach(name -> api.send("publishes." + name, name));
        participant.bindings().forEach(it -> api.receive("consumes." + it.routingKey(), it.routingKey()));
        return document;
    }

    private static String exchangeOf(String event) {
        return Events.nounOf(event) + ".events";
    }

    private static SchemaGenerator schemaGenerator(ObjectMapper json) {
        SchemaGeneratorConfigBuilder config = new SchemaGeneratorConfigBuilder(
                        json, SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
                .with(Option.EXTRA_OPEN_API_FORMAT_VALUES, Option.INLINE_ALL_SCHEMAS)
                .without(Option.SCHEMA_VERSION_INDICATOR);
        // Every component is written, if only as null.
        config.forFields().withRequiredCheck(field -> true).withNullableCheck(ServiceEvents::isNullable);
        return new SchemaGenerator(config.build());
    }

    private static boolean isNullable(FieldScope field) {
        return Stream.of(field.getRawMember().getAnnotatedType().getAnnotations())
                .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
    }
}
