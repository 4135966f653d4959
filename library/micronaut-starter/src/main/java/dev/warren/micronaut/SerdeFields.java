package dev.warren.micronaut;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.JsonFields;
import io.micronaut.context.ApplicationContext;
import io.micronaut.core.annotation.AnnotationMetadata;
import io.micronaut.core.beans.BeanIntrospection;
import io.micronaut.core.beans.BeanIntrospector;
import io.micronaut.core.beans.BeanProperty;
import io.micronaut.core.type.Argument;
import io.micronaut.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the properties that Micronaut Serde writes, from the metadata that its annotation processor has generated. */
record SerdeFields(JsonMapper serde, ApplicationContext beans) {
    private static final String CONFIG = "io.micronaut.serde.config.annotation.SerdeConfig";

    JsonFields of(Class<?> type) {
        BeanIntrospection<?> bean =
                BeanIntrospector.SHARED.findIntrospection(type).orElse(null);
        if (bean == null
                || new SerdeCheck(serde, beans).hasOwnSerializer(type)
                || EventClass.elements(type).anyMatch(it -> it.isAnnotationPresent(JsonValue.class))) {
            return new JsonFields(type, false, false, List.of());
        }
        var written = new ArrayList<JsonFields.Property>();
        for (BeanProperty<?, ?> property : bean.getBeanProperties()) {
            AnnotationMetadata annotations = property.getAnnotationMetadata();
            if (!property.isWriteOnly()
                    && !annotations.booleanValue(CONFIG, "ignored").orElse(false)) {
                String member = property.getName();
                String name = statedName(annotations)
                        .or(() -> nameOfParameter(bean, member))
                        .orElseGet(() -> defaultName(member));
                written.add(new JsonFields.Property(member, name, List.of()));
            }
        }
        return new JsonFields(type, false, true, written);
    }

    /** Kotlin puts the annotation of a property on the constructor's parameter. */
    private static Optional<String> nameOfParameter(BeanIntrospection<?> bean, String member) {
        for (Argument<?> parameter : bean.getConstructorArguments()) {
            if (parameter.getName().equals(member)) {
                return statedName(parameter.getAnnotationMetadata());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> statedName(AnnotationMetadata annotations) {
        return annotations
                .stringValue(CONFIG, "property")
                .or(() -> annotations.stringValue(JsonProperty.class))
                .filter(it -> !it.isEmpty());
    }

    private String defaultName(String member) {
        PropertyNamingStrategy naming =
                SecondReading.strategy(beans.getProperty("micronaut.serde.property-naming-strategy", String.class, ""));
        return naming == null ? member : naming.nameForField(null, null, member);
    }
}
