package dev.warren.spring;

import dev.warren.messaging.encoding.EventClass;
import dev.warren.messaging.encoding.KotlinTypes;
import java.lang.reflect.Field;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/** Lets Jackson 3 read Kotlin's value classes in the forms that Warren writes. */
final class Jackson3ValueClasses extends ValueDeserializerModifier {

    static JacksonModule module() {
        return new SimpleModule("warren-value-classes").setDeserializerModifier(new Jackson3ValueClasses());
    }

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> usual) {
        Class<?> type = description.getBeanClass();
        if (KotlinTypes.isDuration(type) && usual instanceof BeanDeserializer) {
            return new DurationReader(type);
        }
        return KotlinTypes.isValueClass(type) && !(usual instanceof BeanDeserializer)
                ? EventClass.fields(type)
                        .findFirst()
                        .<ValueDeserializer<?>>map(it -> new Unwrapping(usual, it))
                        .orElse(usual)
                : usual;
    }

    /** Jackson writes the internal number of a {@code kotlin.time.Duration}, but cannot read it. */
    private static final class DurationReader extends ValueDeserializer<Object> {

        private final Class<?> type;

        DurationReader(Class<?> type) {
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            return json.hasToken(JsonToken.VALUE_NUMBER_INT)
                    ? KotlinTypes.box(type, json.getLongValue())
                    : context.handleUnexpectedToken(type, json);
        }
    }

    /** In a collection, Jackson 2 writes a value class as an object with its one property. */
    private static final class Unwrapping extends DelegatingDeserializer {

        private final Field value;

        Unwrapping(ValueDeserializer<?> usual, Field value) {
            super(usual);
            this.value = value;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Unwrapping(usual, value);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            if (!json.hasToken(JsonToken.START_OBJECT)) {
                return super.deserialize(json, context);
            }
            TokenBuffer object = context.bufferAsCopyOfValue(json);
            JsonParser wrapped = object.asParserOnFirstToken(context);
            if (value.getName().equals(wrapped.nextName()) && !isAlsoInside()) {
                wrapped.nextToken();
                return super.deserialize(wrapped, context);
            }
            return super.deserialize(object.asParserOnFirstToken(context), context);
        }

        /** The object may then be the value itself, as Jackson 3 writes it. */
        private boolean isAlsoInside() {
            return Map.class.isAssignableFrom(value.getType())
                    || value.getType() == Object.class
                    || EventClass.fields(value.getType())
                            .anyMatch(it -> it.getName().equals(value.getName()));
        }
    }
}
