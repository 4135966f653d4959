package dev.warren.micronaut;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import dev.warren.internal.codec.ChangedValueException;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.JsonMapping;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.codec.MisnamedFieldException;
import io.micronaut.json.JsonMapper;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a message again with Jackson, because Micronaut's mappers do not report what they change or skip. */
final class SecondReading implements JsonMapping {
    private static final Pattern SERDE_NAMING =
            Pattern.compile("io\\.micronaut\\.serde\\.config\\.naming\\.(\\w+)Strategy");

    private static final Map<String, PropertyNamingStrategy> NAMINGS = Map.of(
            "snakecase", PropertyNamingStrategies.SNAKE_CASE,
            "uppersnakecase", PropertyNamingStrategies.UPPER_SNAKE_CASE,
            "kebabcase", PropertyNamingStrategies.KEBAB_CASE,
            "lowercase", PropertyNamingStrategies.LOWER_CASE,
            "lowerdotcase", PropertyNamingStrategies.LOWER_DOT_CASE,
            "uppercamelcase", PropertyNamingStrategies.UPPER_CAMEL_CASE);

    private final Jackson2Codec jackson;
    private final boolean hasNaming;
    private final JsonMapper application;
    private final boolean isSerde;

    /** @param naming the application's global naming strategy, such as {@code SNAKE_CASE}, or an empty string */
    SecondReading(String naming, JsonMapper application, boolean isSerde) {
        this.application = application;
        this.isSerde = isSerde;
        var mapper = Jackson2Codec.withParameterNames().setPropertyNamingStrategy(strategy(naming));
        mapper.setConfig(mapper.getDeserializationConfig().withAppendedAnnotationIntrospector(new SerdeNaming()));
        mapper.configure(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS, readsSeconds(application));
        // Micronaut's mappers accept these, and a failure of Jackson would leave the remaining values unchecked.
        mapper.enable(
                DeserializationFeature.UNWRAP_SINGLE_VALUE_ARRAYS, DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY);
        jackson = new Jackson2Codec(mapper);
        hasNaming = strategy(naming) != null;
    }

    private static boolean readsSeconds(JsonMapper application) {
        try {
            return Instant.ofEpochSecond(1).equals(application.readValue("1", Instant.class));
        } catch (IOException | RuntimeException readsNoNumbers) {
            return false;
        }
    }

    static @Nullable PropertyNamingStrategy strategy(String name) {
        return NAMINGS.get(name.replace("_", "").toLowerCase(Locale.ROOT));
    }

    /** Returns why a value would not arrive as it was sent. */
    Optional<String> problem(byte[] json, Type type) {
        MessageSource source = MessageSource.current();
        if (!source.isChecked() && !hasNaming) {
            return Optional.empty();
        }
        var asRead = new MessageSource(source.isChecked(), source.sendsZeros(), isSerde, Set.of(), source.isProtobuf());
        return asRead.during(() -> {
            try {
                jackson.check(json, type, this);
                return Optional.empty();
            } catch (ChangedValueException e) {
                return Optional.ofNullable(e.getMessage());
            } catch (MisnamedFieldException e) {
                return Optional.of("""
                        its fields do not follow the application's property-naming-strategy, and would stay empty. Give \
                        the class the publisher's naming, or set warren.json=default to use Warren's mapper""");
            } catch (IOException | RuntimeException onlyTheApplicationReadsIt) {
                return Optional.empty();
            }
        });
    }

    @Override
    public @Nullable Object fromJson(String json, Class<?> type) throws IOException {
        return application.readValue(json, type);
    }

    @Override
    public String toJson(Object value) throws IOException {
        return application.writeValueAsString(value);
    }

    /** Looks at the text of the annotations, because Serde is optional. */
    private static final class SerdeNaming extends NopAnnotationIntrospector {
        @Override
        public @Nullable Object findNamingStrategy(AnnotatedClass type) {
            return Stream.of(type.getRawType().getAnnotations())
                    .flatMap(it -> SERDE_NAMING.matcher(it.toString()).results())
                    .flatMap(it -> Stream.ofNullable(strategy(it.group(1))))
                    .findFirst()
                    .orElse(null);
        }
    }
}
