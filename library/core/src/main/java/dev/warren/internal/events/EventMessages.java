package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.codec.ContentTypes;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.encoding.Encoding;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.types.Time;
import io.opentelemetry.api.trace.SpanContext;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns events into messages, and deliveries into events. It writes CloudEvents 1.0 in binary content mode, with the
 * header prefix of the AMQP binding, and reads {@linkplain ReceivedEvents every mode}. Thread-safe.
 */
public final class EventMessages<E> {

    /** The header for what is left of a {@code message_id} that was not valid UTF-8. */
    static final String UNREADABLE_ID = "warren-unreadable-message-id";

    private static final String PREFIX = ReceivedEvents.PREFIX;
    private static final int PERSISTENT = 2;
    static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern SEQUENCE = Pattern.compile("0*[1-9][0-9]{0,17}");

    private final Participant participant;
    private final Contract<E> contract;
    private final String source;
    private final PlainMessages plain;
    private final @Nullable Encoding encoding;

    /** Writes JSON. */
    public EventMessages(Participant participant, Contract<E> contract) {
        this(participant, contract, "json");
    }

    /**
     * @param encoding in which events are written, as {@code messaging.encoding} names it; they are read in any
     * @throws IllegalArgumentException if there is no such encoding, or the participant's events cannot be written in it
     */
    public EventMessages(Participant participant, Contract<E> contract, String encoding) {
        this.participant = participant;
        this.contract = contract;
        this.source = SourceUris.quoted("/" + participant.name());
        this.plain = new PlainMessages(participant.routes(), contract.aliases());
        this.encoding = Encodings.named(encoding).orElse(null);
        if (this.encoding != null) {
            contract.types().stream()
                    .filter(type -> participant.publishes(type) && destination(type) == null)
                    .forEach(this.encoding::require);
        }
    }

    /**
     * The message for an event.
     *
     * @param causation the id of the message that caused it, or null if a command or a deadline did
     * @param trace the step of the trace in which it is published
     */
    public Message write(PublishedEvent published, @Nullable UUID causation, SpanContext trace) {
        return writeInScope("", published, causation, trace);
    }

    /** Like {@link #write(PublishedEvent, UUID, SpanContext)}, with an id that also depends on an {@link EventScope}. */
    public Message writeInScope(String scope, PublishedEvent published, @Nullable UUID causation, SpanContext trace) {
        E event = ofContract(published.event());
        UUID id = EventIds.of(
                participant.name() + scope,
                contract.subject(event),
                contract.type(event),
                published.sequence(),
                published.at());
        return write(id, published, causation, trace);
    }

    @SuppressWarnings("unchecked") // a service consumes and publishes only events of its own contract
    private E ofContract(Object event) {
        return (E) event;
    }

    /** The message for an event that is never published again, under an id of its own. */
    public Message write(UUID id, PublishedEvent published, @Nullable UUID causation, SpanContext trace) {
        E event = ofContract(published.event());
        String type = contract.type(event);
        var destination = destination(type);
        if (destination != null) {
            return writePlain(id, published, type, destination, trace);
        }
        UUID subject = contract.subject(event);
        String correlation = contract.correlation(event).map(UUID::toString).orElse(null);
        var headers = new HashMap<String, Object>();
        headers.put(PREFIX + "specversion", "1.0");
        headers.put(PREFIX + "id", id.toString());
        headers.put(PREFIX + "source", source);
        headers.put(PREFIX + "type", type);
        headers.put(PREFIX + "subject", subject.toString());
        var publication = participant.routes().publications().get(type);
        if (publication != null && publication.plainSubject() != null) {
            headers.put(PREFIX + "subject", publication.plainSubject().apply(event));
            // An erasure finds a person's dead letters by this UUID.
            headers.put(PREFIX + "subjectid", subject.toString());
        }
        // The time's own text form leaves the seconds out at the full minute, which RFC 3339 does not allow.
        headers.put(PREFIX + "time", Time.writeTime(published.at().atOffset(ZoneOffset.UTC)));
        headers.put(PREFIX + "dataschema", contract.schema(type).toString());
        headers.put(PREFIX + "sequence", Long.toString(published.sequence()));
        if (correlation != null) {
            headers.put(PREFIX + "correlationid", correlation);
        }
        if (causation != null) {
            headers.put(PREFIX + "causationid", causation.toString());
        }
        MessageBody body = contract.body(type, event);
        headers.putAll(body.headers());
        Traces.write(trace, headers::put);
        var properties = properties(id, type, published)
                .contentType(encoding == null ? ReceivedEvents.JSON : encoding.mediaType())
                .correlationId(correlation)
                .headers(headers)
                .build();
        return new Message(
                id,
                participant.exchange(type),
                type,
                properties,
                encoding == null ? body.json() : encoding.fromJson(type, body.json()));
    }

    private Routes.@Nullable Destination destination(String type) {
        var publication = participant.routes().publications().get(type);
        return publication == null ? null : publication.destination();
    }

    private Message writePlain(
            UUID id, PublishedEvent published, String type, Routes.Destination destination, SpanContext trace) {
        String routingKey = destination.routingKey().apply(published.event());
        MessageBody body = contract.body(type, ofContract(published.event()));
        var headers = new HashMap<String, Object>();
        headers.putAll(
                contract.frameworkHeaders().of(published.event(), destination.exchange(), routingKey, body.json()));
        headers.putAll(destination.headers());
        headers.putAll(body.headers());
        Traces.write(trace, headers::put);
        var properties = properties(id, type, published)
                .contentType(ReceivedEvents.JSON)
                .contentEncoding("UTF-8")
                .headers(headers)
                .build();
        return new Message(id, destination.exchange(), routingKey, properties, body.json());
    }

    private BasicProperties.Builder properties(UUID id, String type, PublishedEvent published) {
        return new BasicProperties.Builder()
                .messageId(id.toString())
                .type(type)
                .timestamp(Date.from(published.at()))
                .appId(participant.name())
                .deliveryMode(PERSISTENT);
    }

    /**
     * The delivery with the id and the type of its event as its own, where another SDK has left them out or the type is an alias: retries and dead
     * letters go by those. What is no event stays as it is, for {@link #read} to say why.
     */
    public Delivery identified(Delivery delivered) {
        Delivery delivery = plain.identified(withoutUnreadableId(delivered));
        var properties = delivery.properties();
        if (PlainMessages.isIdentified(properties)
                || (properties.getMessageId() != null && contract.aliases().isEmpty())) {
            return delivery;
        }
        try {
            CloudEvent sent = ReceivedEvents.read(properties, delivery.body());
            CloudEvent event = unaliased(sent);
            if (event == sent && properties.getMessageId() != null) {
                return delivery;
            }
            var named = properties
                    .builder()
                    .messageId(messageId(event.getId()).toString())
                    .type(event == sent ? properties.getType() : event.getType());
            return delivery.with(named.build());
        } catch (RuntimeException noEvent) {
            return delivery;
        }
    }

    /** Different ids may have been decoded to the same text, under which their dead letters would become one. */
    private static Delivery withoutUnreadableId(Delivery delivery) {
        String id = delivery.properties().getMessageId();
        if (!ForeignIds.hasLostBytes(id)) {
            return delivery;
        }
        var properties = Headers.with(delivery.properties(), UNREADABLE_ID, id).builder();
        return delivery.with(properties.messageId(null).build());
    }

    public boolean isAlias(String name) {
        return contract.aliases().containsKey(name);
    }

    /** Returns whether a message that can be read has come from another publisher, as plain JSON or under an alias. */
    public boolean isForeign(Delivery delivery) {
        return PlainMessages.isIdentified(delivery.properties())
                || (!contract.aliases().isEmpty()
                        && contract.aliases()
                                .containsKey(ReceivedEvents.read(delivery.properties(), delivery.body())
                                        .getType()));
    }

    /** Source and id together identify a CloudEvent; a source holds no space. */
    private CloudEvent unaliased(CloudEvent event) {
        String type = contract.aliases().get(event.getType());
        if (type == null) {
            return event;
        }
        UUID id = ForeignIds.of(event.getSource().toString(), event.getId());
        if (id == null || ForeignIds.hasLostBytes(event.getSource() + event.getId())) {
            throw new UnreadableMessageException(
                    "the id \"%s\" or the source %s of the CloudEvent is blank or not valid UTF-8, so duplicates cannot be detected. Have the publisher send text"
                            .formatted(event.getId(), event.getSource()));
        }
        String sequence = String.valueOf(event.getExtension("sequence"));
        return CloudEventBuilder.v1(event)
                .withType(type)
                .withId(id.toString())
                .withExtension("sequence", SEQUENCE.matcher(sequence).matches() ? sequence : "1")
                .build();
    }

    /**
     * Reads a delivery.
     *
     * @throws UnreadableMessageException if it is no event, of a type that is not consumed here, or violates its record
     */
    public ReceivedEvent read(BasicProperties properties, byte[] body) {
        MessageSize.wholeBody(properties).ifPresent(whole -> {
            throw new UnreadableMessageException(
                    "the message body had %s bytes, but the limit is %s bytes; only the first %s bytes were kept"
                            .formatted(whole, MessageSize.LARGEST_BODY, body.length));
        });
        if (PlainMessages.isIdentified(properties)) {
            return readPlain(properties, body);
        }
        plain.requireIdentified(properties, body);
        CloudEvent event = unaliased(ReceivedEvents.read(properties, body));
        UUID id = messageId(event.getId());
        // CloudEvents themselves know neither property: other SDKs leave them out.
        if (isAnother(event.getId(), properties.getMessageId()) || isAnother(event.getType(), properties.getType())) {
            throw new UnreadableMessageException(("message_id %s and type %s must equal the headers cloudEvents:id"
                            + " %s and cloudEvents:type %s, or be omitted")
                    .formatted(properties.getMessageId(), properties.getType(), event.getId(), event.getType()));
        }
        requireConsumed(event.getType());
        event = inJson(event);
        if (!ContentTypes.isJsonPayload(event.getDataContentType())) {
            String expected = ContentTypes.isJson(event.getDataContentType())
                    ? "JSON in UTF-8 without an envelope"
                    : Encodings.describe();
            throw new UnreadableMessageException(
                    "content_type must be %s but was %s".formatted(expected, event.getDataContentType()));
        }
        byte[] json = data(event);
        return new ReceivedEvent(
                id,
                event.getType(),
                deserialize(properties, event.getType(), json, ForeignMessage.ifMarked(properties, json)),
                sequence(event),
                event.getTime() == null ? null : event.getTime().toInstant());
    }

    private ReceivedEvent readPlain(BasicProperties properties, byte[] body) {
        String type = String.valueOf(properties.getType());
        requireConsumed(type);
        byte[] json = new PlainMessage(properties, body).data();
        ForeignMessage sent = PlainMessages.asSent(properties, body);
        return new ReceivedEvent(
                messageId(String.valueOf(properties.getMessageId())),
                type,
                deserialize(properties, type, json, sent == null ? ForeignMessage.ifMarked(properties, json) : sent),
                1,
                properties.getTimestamp() == null
                        ? null
                        : properties.getTimestamp().toInstant());
    }

    private void requireConsumed(String type) {
        if (!participant.consumes().contains(type)) {
            throw new UnreadableMessageException("%s does not consume %s: it consumes %s"
                    .formatted(participant.name(), type, new TreeSet<>(participant.consumes())));
        }
    }

    private Object deserialize(BasicProperties properties, String type, byte[] json, @Nullable ForeignMessage foreign) {
        try {
            return MessageSource.of(properties, PlainMessages.isIdentified(properties))
                    .during(() -> contract.read(type, json, foreign));
        } catch (UnreadableMessageException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new UnreadableMessageException(Failures.describe(e), e);
        }
    }

    /** Returns whether a type erases its subject, and does not come back to this service to do so. */
    public boolean erasesOnlyWhenPublished(String type) {
        return contract.privacy().endsWith(type) && !participant.consumes().contains(type);
    }

    /** Whose personal data ends with an event, if it is one with which it does. */
    public Optional<UUID> erased(String type, Object event) {
        return contract.privacy().endsWith(type) ? Optional.of(contract.subject(ofContract(event))) : Optional.empty();
    }

    /** Like {@link #erased}, with the ids that the subject has as another type. */
    public List<UUID> erasedIds(String type, Object event) {
        return erased(type, event)
                .map(id -> Stream.concat(Stream.of(id), contract.privacy().scope().aliases(event).stream())
                        .toList())
                .orElse(List.of());
    }

    /**
     * A delivery as a CloudEvent with everything that was sent, {@code traceparent} included, whatever its type. Its
     * data is not looked at.
     *
     * @throws UnreadableMessageException if it is no event
     */
    public static CloudEvent event(BasicProperties properties, byte[] body) {
        CloudEvent event = ReceivedEvents.read(properties, body);
        String trace = Headers.text(properties, Traces.HEADER);
        return trace == null
                ? event
                : CloudEventBuilder.v1(event)
                        .withExtension(Traces.HEADER, trace)
                        .build();
    }

    /**
     * The same event with its data as JSON, if that is in another encoding that is known.
     *
     * @throws UnreadableMessageException if the data is not what its content type says
     */
    public static CloudEvent inJson(CloudEvent event) {
        var sentAs = Encodings.of(event.getDataContentType());
        if (sentAs.isEmpty()) {
            return event;
        }
        try {
            return CloudEventBuilder.v1(event)
                    .withData(ReceivedEvents.JSON, sentAs.get().toJson(event.getType(), data(event)))
                    .build();
        } catch (IllegalArgumentException e) {
            // Without its cause, whose words may quote the body.
            throw new UnreadableMessageException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isAnother(String attribute, @Nullable String property) {
        return property != null && !property.equals(attribute);
    }

    private static byte[] data(CloudEvent event) {
        return event.getData() == null ? new byte[0] : event.getData().toBytes();
    }

    private static UUID messageId(String id) {
        if (!ID.matcher(id).matches()) {
            throw new UnreadableMessageException("message_id must be a lower-case UUID but was " + id);
        }
        return UUID.fromString(id);
    }

    private static long sequence(CloudEvent event) {
        String sequence = Headers.text(event.getExtension("sequence"));
        // A pattern, because Long.parseLong takes a sign and the digits of every script.
        if (sequence == null || !SEQUENCE.matcher(sequence).matches()) {
            throw new UnreadableMessageException(
                    "header cloudEvents:sequence must be a positive integer but was " + sequence);
        }
        return Long.parseLong(sequence);
    }
}
