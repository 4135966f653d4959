package dev.warren.edge.feed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.edge.problem.Ids;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalPosition;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.core.format.EventSerializationException;
import io.cloudevents.jackson.JsonCloudEventData;
import io.cloudevents.jackson.JsonFormat;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts journal entries to CloudEvents in structured JSON, in the version in which they were published. Thread-safe. */
final class FeedEvents {

    /** Other characters could forge lines of the feed. */
    private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9._-]{1,200}");

    private static final ObjectReader JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build()
            .reader();

    private final JsonFormat format = new JsonFormat();
    private final Owners owners;

    FeedEvents(Owners owners) {
        this.owners = owners;
    }

    /** Returns the CloudEvent that the feed sends as the event's data. */
    static JsonNode json(FeedEvent event) {
        try {
            return JSON.readTree(Blocks.data(event.block()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "Could not parse the JSON of event " + event.mark().id(), e);
        }
    }

    /** An event that is not formatted yet, which would be wasted on one that no reader selects. */
    record Parsed(JournalPosition mark, EventKeys keys, CloudEvent envelope, JsonNode data) {}

    /** Returns nothing for an entry that is not a valid event. */
    Optional<FeedEvent> of(JournalEntry entry) {
        return parse(entry).flatMap(this::format);
    }

    Optional<Parsed> parse(JournalEntry entry) {
        try {
            CloudEvent event = EventMessages.inJson(entry.event());
            JsonNode data = JSON.readTree(
                    event.getData() == null ? new byte[0] : event.getData().toBytes());
            boolean isForged = !event.getId().equals(entry.mark().id());
            if (isForged
                    || !Ids.isId(event.getId())
                    || !TYPE.matcher(event.getType()).matches()
                    || data.isMissingNode()) {
                return Optional.empty();
            }
            Object order = event.getExtension("correlationid");
            var keys = new EventKeys(
                    event.getType(),
                    event.getSubject(),
                    order == null ? null : order.toString(),
                    owners.of(event.getType(), data).orElse(null));
            return Optional.of(new Parsed(entry.mark(), keys, event, data));
        } catch (UnreadableMessageException | IOException e) {
            return Optional.empty();
        }
    }

    Optional<FeedEvent> format(Parsed event) {
        var whole = CloudEventBuilder.v1(event.envelope())
                .withData(JsonCloudEventData.wrap(event.data()))
                .build();
        try {
            byte[] block = Blocks.event(event.mark(), whole.getType(), format.serialize(whole));
            return Optional.of(new FeedEvent(event.mark(), event.keys(), block));
        } catch (EventSerializationException e) {
            return Optional.empty();
        }
    }
}
