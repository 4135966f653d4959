package dev.warren.spring;

import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.KotlinTypes;
import java.lang.reflect.Field;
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

    /** Only for the classes that Jackson 2 writes. */
    static JacksonModule inCollections() {
        return new SimpleModule("warren-value-classes").setDeserializerModifier(new Jackson3ValueClasses());
    }

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> usual) {
        Class<?> type = description.getBeanClass();
        return KotlinTypes.isValueClass(type) && !KotlinTypes.isAmbiguous(type) && !(usual instanceof BeanDeserializer)
                ? EventClass.fields(type)
                        .findFirst()
                        .<ValueDeserializer<?>>map(it -> new Unwrapping(usual, it))
                        .orElse(usual)
                : usual;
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
            String name = wrapped.nextName();
            // Jackson 2 changes the case and drops "is".
            if (value.getName().equalsIgnoreCase(name) || value.getName().equalsIgnoreCase("is" + name)) {
                wrapped.nextToken();
                return super.deserialize(wrapped, context);
            }
            return super.deserialize(object.asParserOnFirstToken(context), context);
        }
    }
}
