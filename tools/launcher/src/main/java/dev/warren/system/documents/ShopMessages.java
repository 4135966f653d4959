package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.Catalogue;
import dev.warren.events.EventType;
import dev.warren.events.RequestType;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.AsyncApi;
import dev.warren.internal.amqp.AsyncApi.Documentation;
import dev.warren.internal.amqp.AsyncApi.Exchange;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.requests.RegistryEvent;
import dev.warren.internal.support.Participant;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;

/** Supplies the shop's events and requests, and the services that publish and consume them, to {@link AsyncApi}. */
public final class ShopMessages {

    private final ObjectNode document = Yaml.read(ShopMessages.class.getResource("asyncapi-base.yaml"));
    private final AsyncApi api = new AsyncApi(document);
    private final EventSchemas schemas;

    private ShopMessages(Path resources) {
        schemas = new EventSchemas(document.withObject("/components/schemas"), resources);
    }

    /** Returns the AsyncAPI document as YAML. The output is deterministic. */
    public static String asyncApi(Path project) {
        return Yaml.write(new ShopMessages(project.resolve(DocumentsCommand.EVENT_RESOURCES)).complete());
    }

    private ObjectNode complete() {
        schemas.addShared(Catalogue.sharedSchema());
        for (EventType type : ShopEvents.types()) {
            message(type.name(), note(type));
            api.channel(type.name(), type.name(), exchange(type.exchange(), "topic"));
        }
        for (String type : new TreeSet<>(RegistryEvent.types())) {
            message(type, "");
            api.channel(type, type, exchange(Definitions.REGISTRY, "fanout"));
        }
        for (Participant participant : SystemTopology.PARTICIPANTS) {
            operations(participant);
        }
        approverOperations();
        Catalogue.requests().forEach(this::request);
        return document;
    }

    private static String note(EventType type) {
        EventType newest = ShopEvents.newest(type);
        String older = newest.equals(type)
                ? ""
                : " This is an older version of %s and is published only if configured.".formatted(newest.name());
        return older + (type.personal() ? " Events with personal data are never stored in the journal." : "");
    }

    private void message(String type, String note) {
        ObjectNode schema = schemas.add(type);
        Documentation documentation = new Documentation(
                schema.get("title").asText(),
                schema.get("description").asText() + note,
                "event",
                schemas.example(type));
        api.message(type, api.reference(EventSchemas.COMPONENTS + type), documentation);
    }

    /** The reply goes through the exchange for replies to the caller's own queue. */
    private void request(RequestType<?, ?> request) {
        String question = request.name() + ".question";
        String answer = request.name() + ".answer";
        message(question, "");
        message(answer, "");
        api.channel(question, request.name(), exchange(Definitions.REQUESTS, "direct"));
        api.replyChannel(answer, exchange(Definitions.REPLIES, "direct"));
        for (Participant participant : SystemTopology.PARTICIPANTS) {
            if (participant.answers().contains(request.name())) {
                api.reply(
                        participant.name() + ".answers." + request.name(),
                        question,
                        answer,
                        participant.name() + " replies to this request.");
            }
        }
    }

    private static Exchange exchange(String name, String type) {
        return new Exchange(name, type, SystemTopology.VHOST);
    }

    private void operations(Participant participant) {
        for (EventType type : ShopEvents.types()) {
            if (type.exchange().equals(participant.exchange())) {
                publishes(participant, type.name(), true);
            }
        }
        for (Participant.Binding binding : participant.bindings()) {
            consumes(participant, binding.routingKey(), participant.queue());
        }
        for (String type : new TreeSet<>(RegistryEvent.types())) {
            publishes(participant, type, false);
            consumes(participant, type, "registry." + participant.name() + ".<uuid>");
        }
    }

    private void approverOperations() {
        api.receive(
                "approver.hears." + ApprovalEvent.REQUESTED,
                ApprovalEvent.REQUESTED,
                "Each service in the setting orders.approvals consumes this event from its own queue.");
        for (String type : new TreeSet<>(ApprovalAnswers.TYPES)) {
            api.send("approver.says." + type, type, "An approver publishes this event.", true);
        }
    }

    private void publishes(Participant participant, String type, boolean persistent) {
        String summary = type.startsWith("order.free-")
                ? "Only earlier releases of %s publish this event. Queues and the journal can still contain it."
                : "%s publishes this event.";
        api.send(participant.name() + ".says." + type, type, summary.formatted(participant.name()), persistent);
    }

    private void consumes(Participant participant, String type, String queue) {
        api.receive(
                participant.name() + ".hears." + type,
                type,
                "%s consumes this event from the queue %s.".formatted(participant.name(), queue));
    }

    /**
     * Converts the events' JSON Schemas to AsyncAPI's older dialect, which has no nested definitions and no siblings of
     * a reference.
     */
    private static final class EventSchemas {

        private static final String COMPONENTS = "#/components/schemas/";

        private final ObjectNode schemas;
        private final Path resources;

        EventSchemas(ObjectNode schemas, Path resources) {
            this.schemas = schemas;
            this.resources = resources;
        }

        void addShared(String common) {
            Yaml.read(common)
                    .get("$defs")
                    .properties()
                    .forEach(definition -> schemas.set(definition.getKey(), worded(definition.getValue())));
        }

        ObjectNode add(String type) {
            ObjectNode schema = (ObjectNode) worded(read("schemas/" + type + ".json"));
            schema.remove("$schema");
            schema.remove("$id");
            schemas.set(type, schema);
            return schema;
        }

        JsonNode example(String type) {
            return read("examples/" + type + ".json");
        }

        /** A new draft is not on the class path yet, and the registry's files are only there. */
        private ObjectNode read(String name) {
            Path source = resources.resolve(name);
            try {
                return Files.exists(source)
                        ? Yaml.read(Files.readString(source))
                        : Yaml.read(EventSchemas.class.getResource("/" + name));
            } catch (IOException e) {
                throw new UncheckedIOException(source + " cannot be read", e);
            }
        }

        private static JsonNode worded(JsonNode node) {
            node.forEach(EventSchemas::worded);
            if (node instanceof ObjectNode object && object.path("$ref").isTextual()) {
                String reference = object.remove("$ref").asText();
                String name = reference.substring(reference.lastIndexOf('/') + 1);
                if (object.isEmpty()) {
                    object.put("$ref", COMPONENTS + name);
                } else {
                    object.putArray("allOf").addObject().put("$ref", COMPONENTS + name);
                }
            }
            return node;
        }
    }
}
