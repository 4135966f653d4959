package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import io.cloudevents.CloudEvent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;

/** Gives the dead letter of another publisher's CloudEvent the type and the UUID by which an erasure finds it. */
public final class ForeignSubjects {

    static final String HEADER = "warren-subject-id";

    /** AMQP's limit for the property, in bytes. */
    private static final int LONGEST_TYPE = 255;

    private ForeignSubjects() {}

    /** Replaces a UUID that was added earlier, because an edit can change the subject. */
    public static BasicProperties identified(BasicProperties properties, byte[] body) {
        CloudEvent event;
        try {
            event = EventMessages.event(properties, body);
        } catch (RuntimeException noCloudEvent) {
            return properties;
        }
        if (isFromWarren(properties, event)) {
            return properties;
        }
        var headers = new HashMap<>(Headers.of(properties));
        String subject = event.getSubject();
        headers.compute(
                HEADER,
                (name, earlier) -> subject == null ? null : Subjects.id(subject).toString());
        boolean addsType =
                properties.getType() == null && event.getType().getBytes(StandardCharsets.UTF_8).length <= LONGEST_TYPE;
        return properties
                .builder()
                .type(addsType ? event.getType() : properties.getType())
                .headers(headers)
                .build();
    }

    /** Warren's own events already have both. */
    private static boolean isFromWarren(BasicProperties properties, CloudEvent event) {
        return !event.getSource().isAbsolute()
                && ("/" + properties.getAppId()).equals(event.getSource().getPath())
                && properties.getTimestamp() != null
                && Headers.of(properties).containsKey("cloudEvents:dataschema");
    }
}
