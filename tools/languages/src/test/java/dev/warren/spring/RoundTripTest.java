package dev.warren.spring;

import static org.assertj.core.api.Assertions.tuple;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.cfg.DateTimeFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.languages.Capitals;
import dev.warren.languages.Computed;
import dev.warren.languages.JavaShapes;
import dev.warren.languages.ParamRenamed;
import dev.warren.languages.ShapesKt;
import dev.warren.internal.codec.ChangedValueException;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClassCheck;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.KotlinTypes;
import dev.warren.internal.codec.MessageSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes and reads a table of Java and Kotlin classes with each combination of mappers that a starter chooses. */
class RoundTripTest {

    enum Mappers {
        BOOT_4(() -> new BothJacksonsCodec(true), false, true),
        BOOT_4_WITH_BOTH_KOTLIN_MODULES(() -> new BothJacksonsCodec(true), true, true),
        BOOT_4_WITHOUT_KOTLIN_MODULE(() -> new BothJacksonsCodec(true), false, false),
        BOOT_3_AND_MICRONAUT(Jackson2Codec::byDefault, true, false),
        BOOT_3_AND_MICRONAUT_WITHOUT_KOTLIN_MODULE(Jackson2Codec::byDefault, false, false),
        APPLICATION_WITH_JACKSON_3(() -> Jackson3Codec.of(tools.jackson.databind.json.JsonMapper.builder().findAndAddModules()
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE).build()), false, true),
        APPLICATION_WITH_JACKSON_2(() -> new Jackson2Codec(JsonMapper.builder().findAndAddModules()
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE).build()), true, false);

        final Supplier<CheckedCodec> codec;
        final boolean kotlinFor2;
        final boolean kotlinFor3;

        Mappers(Supplier<CheckedCodec> codec, boolean kotlinFor2, boolean kotlinFor3) {
            this.codec = codec;
            this.kotlinFor2 = kotlinFor2;
            this.kotlinFor3 = kotlinFor3;
        }
    }

    private record Result(String name, String json, boolean isEqual, String read, String refusal) {}

    @ParameterizedTest
    @EnumSource
    void each_event_comes_back_equal_or_is_refused(Mappers mappers) throws IOException {
        List<Result> results = roundTrips(mappers);

        assertThat(results).filteredOn(it -> !it.isEqual() && it.refusal().isEmpty()).isEmpty();
        assertThat(results).filteredOn(it -> it.isEqual() && it.refusal().contains("as it is written")).isEmpty();
    }

    @Test
    void on_spring_boot_4_the_usual_kotlin_classes_come_back_equal_in_the_released_json() throws IOException {
        assertThat(roundTrips(Mappers.BOOT_4))
                .filteredOn(it -> it.isEqual() && it.refusal().isEmpty())
                .extracting(Result::name, Result::json)
                .contains(
                        tuple("ParamRenamed", "{\"order\":\"A\",\"discountCode\":\"TEN\"}"),
                        tuple("MapOfValues", "{\"seats\":{\"a\":{\"label\":\"1A\"}}}"),
                        tuple("Formatted", "{\"order\":\"A\",\"day\":\"2027-03-04\"}"));
    }

    @Test
    void a_declared_name_wins_over_the_name_that_warren_writes() throws IOException {
        byte[] json = "{\"order\":\"A\",\"coupon\":\"TEN\",\"discountCode\":\"other\"}".getBytes(UTF_8);

        assertThat(new BothJacksonsCodec(true).read(json, ParamRenamed.class)).isEqualTo(new ParamRenamed("A", "TEN"));
    }

    @Test
    void a_kotlin_name_fills_a_renamed_parameter_only_if_its_publisher_says_so_or_is_an_earlier_release() throws IOException {
        var codec = new BothJacksonsCodec(true);
        String json = "{\"order\":\"A\",\"discountCode\":\"TEN\"}";

        assertThat(read(codec, json, ParamRenamed.class, Set.of("other"))).isEqualTo(new ParamRenamed("A", null));
        assertThat(codec.read(json.getBytes(UTF_8), ParamRenamed.class)).isEqualTo(new ParamRenamed("A", "TEN"));
        assertThat(read(codec, json, ParamRenamed.class, Set.of("coupon"))).isEqualTo(new ParamRenamed("A", "TEN"));
    }

    @Test
    void a_number_may_be_missing_if_kotlin_gives_it_a_default() {
        var codec = new BothJacksonsCodec(true);

        assertThat(read(codec, "{\"paid\":true}", Capitals.class, Set.of())).isEqualTo(new Capitals(true, null, null, 0));
        assertThatThrownBy(() -> read(codec, "{\"gross\":4}", Computed.class, Set.of())).hasMessageContaining("is missing");
    }

    private static List<Result> roundTrips(Mappers mappers) throws IOException {
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (var modules = modules(mappers, usual)) {
            Thread.currentThread().setContextClassLoader(modules);
            CheckedCodec codec = mappers.codec.get();
            return Stream.concat(ShapesKt.shapes().stream(), JavaShapes.ALL.stream())
                    .map(event -> roundTrip(codec, event))
                    .toList();
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    /** Jackson finds its modules through the context class loader. The build copies that of Jackson 2 to a folder. */
    private static URLClassLoader modules(Mappers mappers, ClassLoader parent) throws IOException {
        URL kotlinFor2 = Path.of("target/jackson2/jackson-module-kotlin.jar").toUri().toURL();
        return new URLClassLoader(mappers.kotlinFor2 ? new URL[] {kotlinFor2} : new URL[0], parent) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                List<URL> found = Collections.list(super.getResources(name));
                found.removeIf(it -> !mappers.kotlinFor3 && name.contains("tools.jackson") && it.getPath().contains("kotlin"));
                return Collections.enumeration(found);
            }
        };
    }

    private static Result roundTrip(CheckedCodec codec, Object event) {
        Class<?> type = event.getClass();
        String refusal = check(codec, type);
        String json = "";
        try {
            json = new String(codec.write(event), UTF_8);
            Object read = read(codec, json, type, KotlinTypes.unwrittenNames(codec, type));
            return new Result(type.getSimpleName(), json, event.equals(read), read.toString(), refusal);
        } catch (IOException | UncheckedIOException | ChangedValueException e) {
            // The publisher gets the failure of a write.
            return new Result(type.getSimpleName(), json, false, e.toString(), json.isEmpty() ? e.toString() : refusal);
        }
    }

    /** Returns the refusal of a start, or an empty string. */
    private static String check(CheckedCodec codec, Class<?> type) {
        try {
            EventClassCheck.requireContent(codec, type);
            EventClassCheck.published(codec, type);
            EventClassCheck.consumed(codec, type, type);
            EventClassCheck.publishedAndConsumed(codec, type, type);
            return "";
        } catch (IllegalArgumentException refused) {
            return refused.getMessage();
        }
    }

    /** Reads a message that this release has published. */
    private static Object read(CheckedCodec codec, String json, Class<?> type, Set<String> kotlinNames) {
        return new MessageSource(true, true, false, kotlinNames).during(() -> {
            try {
                return codec.read(json.getBytes(UTF_8), type);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
