package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Carries the zone of each {@link ZonedDateTime} of a record in one additional property, by JSON Pointer:
 * {@code {"at":"2027-01-01T08:00:00+09:00","$zones":{"/at":"Asia/Tokyo"}}}.
 *
 * <p>The time itself remains RFC 3339. With the suffix {@code [Asia/Tokyo]}, a consumer that declares the field as an
 * {@code Instant} or an {@code OffsetDateTime}, or that is written in another language, could not read it. Thread-safe.
 */
public final class ZoneIds {

    public static final String PROPERTY = "$zones";

    private static final String MODULE = "warren-zone-ids";

    /** The zone ids of one body, by JSON Pointer. */
    private record Zones(Map<String, String> ids) {}

    private ZoneIds() {}

    /** Returns the module that a mapper needs. Without it, {@link #write} and {@link #read} only call the mapper. */
    public static Module module() {
        return new SimpleModule(MODULE)
                .setSerializerModifier(new BeanSerializerModifier() {
                    @Override
                    @SuppressWarnings("unchecked") // it is only given values of the class that it was created for
                    public JsonSerializer<?> modifySerializer(
                            SerializationConfig config, BeanDescription type, JsonSerializer<?> standard) {
                        return type.getBeanClass() == ZonedDateTime.class
                                ? new Serializer((JsonSerializer<Object>) standard)
                                : standard;
                    }
                })
                .setDeserializerModifier(new BeanDeserializerModifier() {
                    @Override
                    public JsonDeserializer<?> modifyDeserializer(
                            DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
                        return type.getBeanClass() == ZonedDateTime.class ? new Deserializer(standard) : standard;
                    }
                });
    }

    public static boolean isEnabled(ObjectMapper mapper) {
        return mapper.getRegisteredModuleIds().contains(MODULE);
    }

    /** Writes a value. Only a record gets the property; in a map it would be read as an entry. */
    public static byte[] write(ObjectMapper mapper, Object value) throws IOException {
        if (!(value instanceof Record) || !isEnabled(mapper)) {
            return mapper.writeValueAsBytes(value);
        }
        var body = new ByteArrayOutputStream(256);
        try (var generator = new ZoneIdGenerator(mapper.createGenerator(body))) {
            mapper.writeValue(generator, value);
        }
        return body.toByteArray();
    }

    /** Reads a value. A time whose zone is missing, or unknown to this JVM, keeps its offset. */
    public static <T> T read(ObjectMapper mapper, byte[] body, Class<T> type) throws IOException {
        return withZones(mapper, mapper.readerFor(type), body).readValue(body);
    }

    /** Returns the mapper's reader with the zones of this body. */
    static ObjectReader withZones(ObjectMapper mapper, ObjectReader reader, byte[] body) throws IOException {
        // Few bodies have the property, and searching the bytes is much cheaper than parsing them twice.
        return isEnabled(mapper) && new String(body, ISO_8859_1).contains(PROPERTY)
                ? reader.withAttribute(Zones.class, zonesOf(mapper, body))
                : reader;
    }

    private static Zones zonesOf(ObjectMapper mapper, byte[] body) throws IOException {
        var ids = new LinkedHashMap<String, String>();
        try (var parser = mapper.createParser(body)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                boolean found = PROPERTY.equals(parser.currentName());
                if (parser.nextToken() == JsonToken.START_OBJECT && found) {
                    while (parser.nextToken() == JsonToken.FIELD_NAME) {
                        String pointer = parser.currentName();
                        if (parser.nextToken() == JsonToken.VALUE_STRING) {
                            ids.put(pointer, parser.getText());
                        }
                        parser.skipChildren();
                    }
                }
                parser.skipChildren();
            }
        }
        return new Zones(ids);
    }

    private static final class Serializer extends JsonSerializer<ZonedDateTime> implements ContextualSerializer {

        private final JsonSerializer<Object> standard;

        Serializer(JsonSerializer<Object> standard) {
            this.standard = standard;
        }

        @Override
        @SuppressWarnings("unchecked") // the result serializes the same class
        public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
                throws JsonMappingException {
            return new Serializer((JsonSerializer<Object>) provider.handlePrimaryContextualization(standard, property));
        }

        @Override
        public void serialize(ZonedDateTime time, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            standard.serialize(time, generator, provider);
            if (generator instanceof ZoneIdGenerator zones && !(time.getZone() instanceof ZoneOffset)) {
                zones.lastValueIsIn(time.getZone());
            }
        }

        @Override
        public void serializeWithType(
                ZonedDateTime time, JsonGenerator generator, SerializerProvider provider, TypeSerializer types)
                throws IOException {
            standard.serializeWithType(time, generator, provider, types);
        }
    }

    private static final class Deserializer extends DelegatingDeserializer {

        Deserializer(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Deserializer(standard);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            Object value = super.deserialize(parser, context);
            if (value instanceof ZonedDateTime time && context.getAttribute(Zones.class) instanceof Zones zones) {
                String id = zones.ids()
                        .get(parser.getParsingContext().pathAsPointer().toString());
                try {
                    return id == null ? time : time.withZoneSameInstant(ZoneId.of(id));
                } catch (DateTimeException unknownZone) {
                    // The publisher may have a newer time zone database.
                    return time;
                }
            }
            return value;
        }
    }
}
