package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.warren.internal.spi.FrameworkHooks;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventClassesTest {
    @Event("class.two.v1")
    static final class WithoutCreator {
        WithoutCreator(String id, int count) {}

        WithoutCreator(String id, long count) {}
    }

    @Event("class.inner.v1")
    @SuppressWarnings("ClassCanBeStatic") // that is its mistake
    final class Inner {}

    @Event("class.abstract.v1")
    interface Abstract {}

    @Event("class.strict.v1")
    record Strict(String id, Runnable neverSet) {
        Strict {
            Objects.requireNonNull(id);
        }
    }

    @Event("class.text.v1")
    record Text(@JsonValue String id) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Text {}
    }

    @Event("class.polymorphic.v1")
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Variant.class))
    sealed interface Polymorphic {}

    record Variant(String id) implements Polymorphic {}

    sealed interface Shape {}

    @Event("class.circle.v1")
    record Circle(String id) implements Shape {}

    @Event("class.square.v1")
    record Square(String id) implements Shape {}

    private static WarrenBuilder consuming(Class<?> event) {
        return Warren.service("classes").on(event, (it, transaction) -> {});
    }

    @ParameterizedTest
    @ValueSource(classes = {WithoutCreator.class, Inner.class, Abstract.class})
    void a_class_that_cannot_be_created_is_refused_at_startup(Class<?> event) {
        assertThatThrownBy(consuming(event)::start).hasMessageContainingAll(event.getName(), "Make it a record");
    }

    @ParameterizedTest
    @ValueSource(classes = {Strict.class, Text.class, Polymorphic.class})
    void a_class_that_only_rejects_an_empty_object_is_accepted(Class<?> event) {
        assertThatNoException().isThrownBy(consuming(event).unwrap(FrameworkHooks.class)::checkEventClasses);
    }

    @Event("class.private.v1")
    static final class WithoutGetters {
        @SuppressWarnings("unused") // that is its mistake
        private String id;
    }

    @Test
    void a_class_that_would_be_sent_without_its_fields_is_refused() {
        assertThatThrownBy(
                        Warren.service("class").publishes(WithoutGetters.class).unwrap(FrameworkHooks.class)
                                ::checkEventClasses)
                .hasMessageContainingAll("WithoutGetters would be sent as {}", "Add getters");
    }

    @Event("class.setters.v1")
    static final class OnlySetters {
        @SuppressWarnings("unused") // that is its mistake
        private String id;

        public void setId(String id) {
            this.id = id;
        }
    }

    @Event("class.ignored.v1")
    @JsonIgnoreProperties("id")
    static final class AllIgnored {
        public String id;
    }

    @ParameterizedTest
    @ValueSource(classes = {OnlySetters.class, AllIgnored.class})
    void a_class_whose_properties_are_not_written_is_refused(Class<?> event) {
        assertThatThrownBy(Warren.service("class").publishes(event).unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContaining("would be sent as {}");
    }

    @Test
    void a_class_that_would_be_read_without_its_fields_is_refused() {
        assertThatThrownBy(consuming(WithoutGetters.class).unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContainingAll("WithoutGetters cannot be read", "none of its fields", "Add getters");
    }

    @Event("class.fluent.v1")
    static final class PartlyFluent {
        public String id;
        private String text;

        @JsonIgnore
        private int hash;

        String text() {
            return text + hash;
        }
    }

    @Event("class.prefixed.v1")
    static final class Prefixed {
        private String myId;

        public String getId() {
            return myId;
        }

        public void setId(String id) {
            myId = id;
        }
    }

    enum Day {
        CLOSED {}
    }

    @Event("class.day.v1")
    record DayChanged(Day day) {}

    @Event("class.holder.v1")
    record Holder(PartlyFluent content) {}

    @Test
    void a_field_that_jackson_does_not_see_is_refused_at_any_depth() {
        assertThatThrownBy(consuming(Holder.class).unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContainingAll("cannot be read", "[text] of PartlyFluent", "@JsonIgnore");
        assertThatThrownBy(
                        Warren.service("class").publishes(Holder.class).unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContainingAll("cannot be sent", "[text] of PartlyFluent", "@JsonIgnore");
    }

    @Event("class.drawn.v1")
    record Drawn(String id, Shape shape) {}

    @Test
    void a_part_that_cannot_be_created_is_refused() {
        assertThatThrownBy(consuming(Drawn.class).unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContainingAll("it contains a " + Shape.class.getName(), "@JsonTypeInfo");
    }

    @Event("class.misnamed.v1")
    static final class TwoNames {
        private String code;

        @JsonProperty("coupon")
        public void setCode(String code) {
            this.code = code;
        }

        @JsonProperty("voucher")
        public String getCode() {
            return code;
        }
    }

    @Test
    void a_class_that_is_not_read_as_it_is_written_is_refused() {
        assertThatThrownBy(
                        consuming(TwoNames.class).publishes(TwoNames.class).unwrap(FrameworkHooks.class)
                                ::checkEventClasses)
                .hasMessageContaining("[TwoNames.code] would get wrong values");
    }

    @Event("class.purpose.v1")
    @JsonIgnoreProperties("note")
    static final class OnPurpose {
        public String id;
        public String note;

        @JsonDeserialize(as = Circle.class)
        public Shape shape;

        @JsonIgnore
        public Holder holder;

        private Holder cache;

        @JsonIgnore
        public Holder getCache() {
            return cache;
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {DayChanged.class, Prefixed.class, OnPurpose.class})
    void a_class_that_comes_back_as_it_asks_to_is_accepted(Class<?> event) {
        assertThatNoException()
                .isThrownBy(consuming(event).publishes(event).unwrap(FrameworkHooks.class)::checkEventClasses);
    }

    @Test
    void a_sealed_type_stands_for_the_events_that_it_permits_unless_it_is_one() {
        assertThat(consuming(Shape.class).participant().consumes()).containsOnly("class.circle.v1", "class.square.v1");
        assertThat(consuming(Polymorphic.class)
                        .contract()
                        .read(
                                "class.polymorphic.v1",
                                "{\"@type\":\"EventClassesTest$Variant\",\"id\":\"a\"}".getBytes(UTF_8)))
                .isEqualTo(new Variant("a"));
    }
}
