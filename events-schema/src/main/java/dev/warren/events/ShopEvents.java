package dev.warren.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All event types of the shop: each {@link Event} and each {@link ApprovalEvent}. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ShopEvents {

    private static final EventTypes<Object> EVENTS = new EventTypes<>(codecs());

    private ShopEvents() {}

    private static List<EventCodec<?>> codecs() {
        var codecs = new ArrayList<EventCodec<?>>();
        Catalogue.types().forEach(type -> codecs.add(Catalogue.EVENTS.codec(type.name())));
        codecs.add(Catalogue.event(ApprovalEvent.REQUESTED, ApprovalEvent.ApprovalRequested.class));
        codecs.add(Catalogue.event(ApprovalEvent.GRANTED, ApprovalEvent.ApprovalGranted.class));
        codecs.add(Catalogue.event(ApprovalEvent.REFUSED, ApprovalEvent.ApprovalRefused.class));
        return codecs;
    }

    public static List<EventType> types() {
        return EVENTS.types();
    }

    public static Set<String> names() {
        return types().stream().map(EventType::name).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the type with this wire name, or an empty result if the type or its version is unknown. */
    public static Optional<EventType> find(@Nullable String type) {
        return EVENTS.find(type);
    }

    public static EventType typeOf(Object event) {
        return typeOf(event.getClass());
    }

    /** Returns the newest version of the type of an event record. */
    public static EventType typeOf(Class<?> eventClass) {
        return EVENTS.newest(eventClass);
    }

    public static EventType newest(EventType type) {
        return typeOf(type.eventClass());
    }

    /** Returns the wire names of all versions of these event records. */
    public static Set<String> versionsOf(Class<?>... eventClasses) {
        List<Class<?>> wanted = List.of(eventClasses);
        wanted.forEach(EVENTS::newest); // refuses a class that is no event
        return types().stream()
                .filter(type -> wanted.contains(type.eventClass()))
                .map(EventType::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether a wire name is a known version of this event record. */
    public static boolean isA(@Nullable String type, Class<?> eventClass) {
        return find(type).filter(it -> it.eventClass().equals(eventClass)).isPresent();
    }

    /** Like {@link Catalogue#read}, for every type. */
    public static Object read(@Nullable String type, byte[] json) {
        return EVENTS.read(type, json);
    }

    public static byte[] write(Object event) {
        return write(typeOf(event).name(), event);
    }

    /** Serializes the event to compact UTF-8 JSON in the given version. Fields that this version lacks are omitted. */
    public static byte[] write(String type, Object event) {
        return EVENTS.write(type, event);
    }

    /** Returns the JSON Schema (2020-12) of an event type. It refers to {@link Catalogue#sharedSchema()}. */
    public static String schema(String type) {
        return Catalogue.resource("/schemas/" + EVENTS.codec(type).type().name() + ".json");
    }

    public static UUID subject(Object event) {
        return event instanceof ApprovalEvent it ? it.orderId().value() : ((Event) event).subject();
    }

    public static Optional<OrderId> order(Object event) {
        return event instanceof ApprovalEvent it ? Optional.of(it.orderId()) : ((Event) event).order();
    }
}
