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
import java.util.Map;
import java.util.stream.Stream;

/** What a service publishes and consumes, described for those who have no records of it. */
final class AsyncApi {

    private final ObjectNode document;
    private final SchemaGenerator schemas;

    private AsyncApi(ObjectMapper json) {
        document = json.createObjectNode().put("asyncapi", "3.0.0");
        var config = new SchemaGeneratorConfigBuilder(json, SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
                .with(Option.EXTRA_OPEN_API_FORMAT_VALUES, Option.INLINE_ALL_SCHEMAS)
                .without(Option.SCHEMA_VERSION_INDICATOR);
        // Every component is written, if only as null.
        config.forFields().withRequiredCheck(field -> true).withNullableCheck(AsyncApi::isNullable);
        schemas = new SchemaGenerator(config.build());
    }

    private static boolean isNullable(FieldScope field) {
        return Stream.of(field.getRawMember().getAnnotatedType().getAnnotations())
                .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
    }

    /** @param events by name; those that do not begin with the participant's noun are consumed only */
    static ObjectNode of(Participant participant, Map<String, Class<?>> events, ObjectMapper json) {
        var described = new AsyncApi(json);
        described.document.putObject("info").put("title", participant.name()).put("version", "1.0.0");
        events.forEach(described::add);
        events.keySet().stream()
                .filter(name -> Events.nounOf(name).concat(".events").equals(participant.exchange()))
                .forEach(name -> described.operation("send", "publishes", name));
        participant.bindings().forEach(it -> described.operation("receive", "consumes", it.routingKey()));
        return described.document;
    }

    private void add(String name, Class<?> event) {
        String own = event.getAnnotation(Event.class).schema();
        document.withObject("/components/messages")
                .putObject(name)
                .put("name", name)
                .put("contentType", "application/json")
                .set(
                        "payload",
                        own.isEmpty()
                                ? schemas.generateSchema(event)
                                : document.objectNode().put("$ref", own));
        var channel = document.withObject("/channels").putObject(name).put("address", name);
        channel.putObject("messages").putObject(name).put("$ref", "#/components/messages/" + name);
        var amqp = channel.putObject("bindings").putObject("amqp").put("is", "routingKey");
        amqp.putObject("exchange")
                .put("name", Events.nounOf(name) + ".events")
                .put("type", "topic")
                .put("durable", true);
        amqp.put("bindingVersion", "0.3.0");
    }

    private void operation(String action, String verb, String name) {
        document.withObject("/operations")
                .putObject(verb + "." + name)
                .put("action", action)
                .putObject("channel")
                .put("$ref", "#/channels/" + name);
    }
}
