package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.io.IOException;
import java.util.EventObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps the source of an {@link EventObject}, such as Spring's {@code ApplicationEvent}, out of its message. The source is
 * usually the bean that published the event. The property stays, because the constructor refuses a null source.
 */
public final class EventSources {

    private EventSources() {}

    /**
     * Returns whether an event has an inherited source that is not its content. The source is the content if the class has
     * no fields of its own, or gives it a type in its constructor or its getter.
     */
    public static boolean hasIncidentalSource(Class<?> event) {
        return Stream.of(event.getMethods())
                        .anyMatch(it -> it.getName().equals("getSource") && it.getDeclaringClass() == EventObject.class)
                && EventClass.fields(event)
                        .anyMatch(it -> !it.getDeclaringClass().getName().startsWith("org.springframework."))
                && Stream.of(event.getDeclaredConstructors())
                        .anyMatch(it -> List.of(it.getParameterTypes()).contains(Object.class));
    }

    /** Returns what is sent for an incidental source: a simple value as it is, and otherwise an empty object. */
    public static Object sent(Object source) {
        boolean isSimple = Stream.of(CharSequence.class, Number.class, UUID.class, Enum.class)
                .anyMatch(it -> it.isInstance(source));
        return isSimple ? source : Map.of();
    }

    static Module module() {
        return new SimpleModule(EventSources.class.getName()).setSerializerModifier(new Modifier());
    }

    private static final class Modifier extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            properties.stream()
                    .filter(it -> it.getName().equals("source") && hasIncidentalSource(bean.getBeanClass()))
                    .forEach(it -> it.assignSerializer(new Serializer()));
            return properties;
        }
    }

    private static final class Serializer extends JsonSerializer<Object> {
        @Override
        public void serialize(Object source, JsonGenerator json, SerializerProvider context) throws IOException {
            context.defaultSerializeValue(sent(source), json);
        }
    }
}
