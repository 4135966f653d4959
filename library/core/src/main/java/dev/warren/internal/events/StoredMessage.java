package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.ContentTypes;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.support.Versions;
import io.cloudevents.CloudEvent;
import io.cloudevents.CloudEventData;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the ids in a message for an erasure. The message may be damaged, so no method throws. */
public record StoredMessage(BasicProperties properties, byte[] body) {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final List<String> SUBJECT_HEADERS = List.of(
            ReceivedEvents.PREFIX + "subject",
            ReceivedEvents.OTHER_PREFIX + "subject",
            ReceivedEvents.PREFIX + "subjectid",
            ForeignSubjects.HEADER);

    /** A content header has its weight and the size of the body before the properties. */
    private static final int BEFORE_PROPERTIES = Short.BYTES + Long.BYTES;

    /** Decodes the properties as {@code WireProperties} does, whose package uses this one. */
    public static StoredMessage of(byte[] properties, byte[] body) {
        byte[] header = ByteBuffer.allocate(BEFORE_PROPERTIES + properties.length)
                .put(BEFORE_PROPERTIES, properties)
                .array();
        try {
            return new StoredMessage(new BasicProperties(new DataInputStream(new ByteArrayInputStream(header))), body);
        } catch (IOException | RuntimeException damaged) {
            return new StoredMessage(new BasicProperties(), body);
        }
    }

    /** Returns the ids that its stated subject stands for. Other headers, such as an acting user, do not count. */
    public Set<UUID> subjects() {
        var texts = new ArrayList<String>();
        for (String header : SUBJECT_HEADERS) {
            Optional.ofNullable(Headers.text(properties, header)).ifPresent(texts::add);
        }
        structured().map(CloudEvent::getSubject).ifPresent(texts::add);
        var subjects = new HashSet<UUID>();
        for (String text : texts) {
            subjects.add(Subjects.id(text));
            subjects.addAll(ids(text.getBytes(UTF_8)));
        }
        return subjects;
    }

    /** Returns the event as JSON, without the envelope of a CloudEvent or of MassTransit; or else the body. */
    public byte[] data() {
        return structured()
                .map(CloudEvent::getData)
                .map(CloudEventData::toBytes)
                .or(() -> Encodings.asJson(properties, body))
                .orElseGet(this::plainData);
    }

    private byte[] plainData() {
        try {
            return new PlainMessage(properties, body).data();
        } catch (RuntimeException damagedEnvelope) {
            return body;
        }
    }

    /** Returns the UUIDs anywhere in the event. */
    public Set<UUID> idsInData() {
        // A conversion to JSON may leave out unknown fields.
        return ContentTypes.isStructuredEvent(properties.getContentType()) ? ids(data()) : ids(data(), body);
    }

    /** Returns whether it is the command or compensation of a saga in any service, or the reply to one. */
    boolean isCommandOrReply(@Nullable String type) {
        Map<String, Object> headers = Headers.of(properties);
        return headers.containsKey(CommandKeys.OF_COMMAND)
                || headers.containsKey(CommandKeys.OF_ANSWERED)
                || (headers.containsKey(CommandKeys.OF_CAUSE) && mayBeAwaited(type));
    }

    /** The handler of a command can publish more than the reply, such as a reminder. */
    private boolean mayBeAwaited(@Nullable String type) {
        String awaited = Headers.text(properties, CommandKeys.REPLIES_OF_CAUSE);
        return type == null
                || awaited == null
                || List.of(awaited.split(" ", -1)).contains(Versions.unversioned(type));
    }

    boolean hasCause() {
        return Headers.of(properties).containsKey(ReceivedEvents.PREFIX + "causationid");
    }

    /**
     * For an event from the handler of a saga's command, returns the replies that the command awaits. A delayed event
     * has none, because it cannot be distinguished from a reminder.
     */
    List<String> repliesStillOwed() {
        String awaited = Headers.text(properties, CommandKeys.REPLIES_OF_CAUSE);
        // The first word is the saga's name.
        return awaited == null || isDelayed()
                ? List.of()
                : Stream.of(awaited.split(" ", -1)).skip(1).toList();
    }

    /** Its id has the time of its publication, and its timestamp is when it is due. */
    private boolean isDelayed() {
        Instant published = CauseTimes.timeOf(properties.getMessageId());
        return properties.getTimestamp() != null
                && properties.getTimestamp().toInstant().isAfter(published);
    }

    /** Returns the name of the handler to which this copy is addressed, or an empty text. */
    String handler() {
        String label = Headers.text(properties, "warren-handler");
        return label == null || !label.contains("/") ? "" : label.substring(label.indexOf('/') + 1);
    }

    private Optional<CloudEvent> structured() {
        try {
            return ContentTypes.isStructuredEvent(properties.getContentType())
                    ? Optional.of(EventMessages.inJson(ReceivedEvents.read(properties, body)))
                    : Optional.empty();
        } catch (RuntimeException noCloudEvent) {
            return Optional.empty();
        }
    }

    static Set<UUID> ids(byte[]... parts) {
        var named = new HashSet<UUID>();
        for (byte[] part : parts) {
            // Its stream of results would copy the text.
            for (var match = ID.matcher(new Latin1(part, 0, part.length)); match.find(); ) {
                named.add(UUID.fromString(match.group()));
            }
        }
        return named;
    }

    /** Reads each byte as a character, so that binary data can be searched without copying it. */
    private record Latin1(byte[] bytes, int from, int length) implements CharSequence {

        @Override
        public char charAt(int index) {
            return (char) (bytes[from + index] & 0xff);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new Latin1(bytes, from + start, end - start);
        }

        @Override
        public String toString() {
            return new String(bytes, from, length, ISO_8859_1);
        }
    }
}
