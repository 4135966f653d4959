package dev.warren.internal.recovery;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.deadletters.DeadLetter;
import io.cloudevents.CloudEvent;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A journal entry, as an event that one subscriber should have received. */
record Candidate(Subscriber subscriber, UUID id, UUID inboxId, Delivery entry) {

    /** Returns when the event was published or became due, whichever is later, or null. */
    @Nullable
    Instant time() {
        Instant stated = statedTime(entry);
        if (stated == null || id.version() != 7) {
            return stated;
        }
        // A delayed event states when it is due, which can be before it was published.
        return Collections.max(List.of(stated, Marker.timeOf(id)));
    }

    boolean isPublishedBy(Participant service) {
        return event(entry)
                .filter(it -> ("/" + service.name()).equals(it.getSource().getPath()))
                .isPresent();
    }

    /** Returns the source of the CloudEvent, which for a service of Warren ends in its name. */
    Optional<String> source() {
        return event(entry).map(it -> it.getSource().toString());
    }

    /** Returns the id of the message whose handler has published the event. */
    Optional<UUID> cause() {
        return uuid(Headers.text(entry.properties(), "cloudEvents:causationid"));
    }

    static @Nullable Instant statedTime(Delivery entry) {
        Date timestamp = entry.properties().getTimestamp();
        return event(entry)
                .map(CloudEvent::getTime)
                .map(OffsetDateTime::toInstant)
                .orElse(timestamp == null ? null : timestamp.toInstant());
    }

    /** Returns the UUID by which an erasure names the event's subject. */
    static Optional<UUID> subject(Delivery entry) {
        return event(entry)
                .map(it -> Objects.toString(it.getExtension("subjectid"), it.getSubject()))
                .flatMap(Candidate::uuid);
    }

    static Optional<UUID> uuid(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(UUID::fromString);
        } catch (IllegalArgumentException otherText) {
            return Optional.empty();
        }
    }

    private static Optional<CloudEvent> event(Delivery entry) {
        try {
            return Optional.of(EventMessages.event(entry.properties(), entry.body()));
        } catch (RuntimeException reportedAsDeadLetter) {
            return Optional.empty();
        }
    }

    /** Returns a copy that only this subscriber receives. */
    Message message() {
        var headers = new HashMap<>(Headers.of(entry.properties()));
        headers.remove(JournalScan.OFFSET);
        headers.put(SagaOrigin.RECOVERED, true);
        var properties = entry.properties().builder().headers(headers).build();
        return FailedMessages.forwarded(
                subscriber.recipient(),
                subscriber.queue(),
                new Delivery(entry.channel(), entry.envelope(), properties, entry.body()));
    }

    /** Returns the form in which a forecast tries it. */
    DeadLetter asDeadLetter(Instant now) {
        Message message = message();
        return new DeadLetter(
                message.id(),
                id.toString(),
                subscriber.type(),
                "missing",
                subscriber.recipient().label(),
                0,
                now,
                now,
                DeadLetter.Status.PARKED,
                1,
                message.properties(),
                message.body(),
                message.body().length);
    }
}
