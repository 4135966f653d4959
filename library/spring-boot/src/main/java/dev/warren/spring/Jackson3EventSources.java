package dev.warren.spring;

import dev.warren.internal.codec.EventSources;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Applies {@link EventSources} in Jackson 3. */
final class Jackson3EventSources extends ValueSerializerModifier {

    static JacksonModule module() {
        return new SimpleModule(EventSources.class.getName()).setSerializerModifier(new Jackson3EventSources());
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
        properties.stream()
                .filter(it -> it.getName().equals("source") && EventSources.hasIncidentalSource(bean.getBeanClass()))
                .forEach(it -> it.assignSerializer(new Serializer()));
        return properties;
    }

    private static final class Serializer extends ValueSerializer<Object> {
        @Override
        public void serialize(Object source, JsonGenerator json, SerializationContext context) {
            context.writeValue(json, EventSources.sent(source));
        }
    }
}
