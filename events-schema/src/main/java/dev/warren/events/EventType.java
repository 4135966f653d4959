package dev.warren.events;

import java.net.URI;

/**
 * One version of an event type in the {@link Catalogue}.
 *
 * @param name the wire name with its version, such as {@code order.placed.v1}; also the routing key and the name of the
 *     schema file
 * @param eventClass the record that the event is read into; older versions are upcast to the newest version's record
 * @param exchange the exchange that the event is published to, such as {@code order.events}
 * @param dataSchema the {@code $id} of its JSON Schema, such as {@code urn:warren:schema:order.placed.v1}
 * @param personal whether the event contains personal data; such events are never stored in the journal, the stream
 *     that retains published events
 * @since 0.1.0
 */
public record EventType(String name, Class<?> eventClass, String exchange, URI dataSchema, boolean personal) {

    static EventType of(String name, Class<?> eventClass) {
        return of(name, eventClass, false);
    }

    static EventType personal(String name, Class<?> eventClass) {
        return of(name, eventClass, true);
    }

    private static EventType of(String name, Class<?> eventClass, boolean personal) {
        String speaker = name.substring(0, name.indexOf('.'));
        return new EventType(name, eventClass, speaker + ".events", URI.create("urn:warren:schema:" + name), personal);
    }
}
