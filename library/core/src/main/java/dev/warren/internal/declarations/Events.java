package dev.warren.internal.declarations;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.warren.internal.codec.ChangedValueException;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.saga.SagaEventTypes;
import dev.warren.internal.support.Privacy;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URI;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The event types of one service: their names, and their conversion to JSON and back. */
public final class Events {
    /** Converts an old version of an event to a newer one. */
    public record Upcast(Class<?> to, UnaryOperator<Object> convert) {}

    private final CheckedCodec codec;
    private final Map<Class<?>, Upcast> upcasts;
    private final Map<Class<?>, Type> genericTypes;
    private final Map<Class<?>, EventDefinition> byClass = new HashMap<>();
    private final Map<String, EventDefinition> byName = new LinkedHashMap<>();
    private final Map<String, URI> schemas = new HashMap<>();
    private final Map<String, String> aliases = new HashMap<>();

    public Events(
            CheckedCodec codec,
            Collection<EventDefinition> definitions,
            Map<Class<?>, Upcast> upcasts,
            Map<Class<?>, Type> genericTypes) {
        this.genericTypes = Map.copyOf(genericTypes);
        this.codec = codec;
        this.upcasts = Map.copyOf(upcasts);
        definitions.forEach(this::add);
    }

    private void add(EventDefinition event) {
        String name = event.name();
        EventDefinition other = byName.putIfAbsent(name, event);
        if (other != null && other.type() != event.type()) {
            throw new IllegalArgumentException(
                    "The event name %s is used by both %s and %s. Change the name of one of them"
                            .formatted(
                                    name, other.type().getName(), event.type().getName()));
        }
        byClass.put(event.type(), event);
        schemas.put(name, URI.create(event.schema().isEmpty() ? "urn:event:" + name : event.schema()));
        for (String alias : event.aliases()) {
            if (!aliases.computeIfAbsent(alias, it -> name).equals(name)) {
                throw new IllegalArgumentException(
                        "%s is an alias of both %s and %s. Remove the alias from one of the events"
                                .formatted(alias, aliases.get(alias), name));
            }
        }
    }

    /** Returns them in the order in which they were given. */
    public Collection<EventDefinition> definitions() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** @throws IllegalArgumentException if the service has not declared the class */
    public EventDefinition definition(Class<?> type) {
        EventDefinition event = byClass.get(type);
        if (event == null) {
            throw notPublished(type);
        }
        return event;
    }

    public EventDefinition definition(String name) {
        return Objects.requireNonNull(byName.get(name), "The event type has no class");
    }

    public Contract<Object> contract(Set<String> published, EventWriter writer, Privacy privacy) {
        return new OfClasses(Set.copyOf(published), writer, privacy);
    }

    private static IllegalArgumentException notPublished(Class<?> type) {
        return new IllegalArgumentException(EventClass.whyConstantIsNoEvent(type)
                .orElse("%s is not among the events that this service publishes. Declare it with publishes(%s.class)"
                        .formatted(type.getName(), type.getSimpleName())));
    }

    /** The contract of a service whose events are the classes on its builder. */
    private final class OfClasses implements Contract<Object> {
        private final Set<String> published;
        private final EventWriter writer;
        private final Privacy privacy;

        OfClasses(Set<String> published, EventWriter writer, Privacy privacy) {
            this.published = published;
            this.writer = writer;
            this.privacy = privacy;
        }

        @Override
        public Set<String> types() {
            return published;
        }

        @Override
        public String type(Object event) {
            String name = definition(event.getClass()).name();
            if (!published.contains(name)) {
                throw notPublished(event.getClass());
            }
            return name;
        }

        @Override
        public URI schema(String type) {
            return Objects.requireNonNull(schemas.get(type), "The event type has no class");
        }

        @Override
        public Object read(String type, byte[] json, @Nullable ForeignMessage message) {
            Class<?> event = definition(type).type();
            return upcast(event, deserialize(type, json, message, event));
        }

        @Override
        public Object read(String type, byte[] json) {
            return read(type, json, null);
        }

        @Override
        public byte[] write(String type, Object event) {
            return body(type, event).json();
        }

        @Override
        public MessageBody body(String type, Object event) {
            return writer.body(event);
        }

        @Override
        public FrameworkHeaders frameworkHeaders() {
            return writer.frameworkHeaders();
        }

        @Override
        public UUID subject(Object event) {
            return definition(event.getClass()).subjectId(event);
        }

        @Override
        public Privacy privacy() {
            return privacy;
        }

        @Override
        public Map<String, String> aliases() {
            return aliases;
        }
    }

    SagaEventTypes forSagas() {
        var names = new HashMap<Class<?>, String>();
        var classes = new HashMap<String, Class<?>>();
        var newer = new HashMap<Class<?>, Class<?>>();
        byClass.forEach((type, event) -> names.put(type, event.name()));
        aliases.forEach((alias, name) -> classes.put(alias, definition(name).type()));
        byName.forEach((name, event) -> classes.put(name, event.type()));
        upcasts.forEach((type, upcast) -> newer.put(type, upcast.to()));
        return new SagaEventTypes(names, classes, newer, event -> upcast(event.getClass(), event));
    }

    private Object upcast(Class<?> type, Object old) {
        Object event = old;
        for (var upcast = upcasts.get(type); upcast != null; upcast = upcasts.get(upcast.to())) {
            event = Objects.requireNonNull(upcast.convert().apply(event), "An upcast returned null");
        }
        return event;
    }

    private Object deserialize(String name, byte[] body, @Nullable ForeignMessage foreign, Class<?> type) {
        try {
            Type generic = genericTypes.getOrDefault(type, type);
            Object event = foreign == null ? codec.read(body, generic) : codec.read(foreign, generic);
            if (event == null) {
                throw new IOException("the body is null");
            }
            return event;
        } catch (ChangedValueException e) {
            throw new IllegalArgumentException(
                    "%s cannot be deserialized as %s: %s".formatted(name, type.getSimpleName(), e.getMessage()));
        } catch (IOException e) {
            Optional<String> packed = foreign == null ? Optional.empty() : foreign.whyUnreadable();
            // The cause would advise another mapper, which cannot help with such a body.
            throw new IllegalArgumentException(
                    "%s cannot be deserialized as %s: %s"
                            .formatted(name, type.getSimpleName(), packed.isPresent() ? packed.get() : reason(e)),
                    packed.isPresent() ? null : e);
        }
    }

    /** Jackson's full message quotes the body, which may be personal. */
    static @Nullable String reason(IOException e) {
        return e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
    }
}
