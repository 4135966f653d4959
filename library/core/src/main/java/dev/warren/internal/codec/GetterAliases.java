package dev.warren.internal.codec;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a constructor or a builder read what Jackson 2 wrote from a getter; see {@link EventClass#alias}. */
final class GetterAliases extends NopAnnotationIntrospector {
    private final AnnotationIntrospector standard;

    GetterAliases(AnnotationIntrospector standard) {
        this.standard = standard;
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
        return switch (member) {
            case AnnotatedParameter it -> aliases(it.getDeclaringClass(), name(it));
            case AnnotatedMethod it when it.getParameterCount() == 1 -> aliases(it.getDeclaringClass(), it.getName());
            default -> null;
        };
    }

    private @Nullable String name(AnnotatedParameter parameter) {
        String implicit = standard.findImplicitPropertyName(parameter);
        PropertyName explicit = standard.findNameForDeserialization(parameter);
        if (implicit != null || explicit == null) {
            return implicit;
        }
        return EventClass.fields(parameter.getDeclaringClass())
                .map(Field::getName)
                .filter(explicit::hasSimpleName)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable List<PropertyName> aliases(Class<?> owner, @Nullable String name) {
        return EventClass.alias(owner, name)
                .map(it -> List.of(new PropertyName(it)))
                .orElse(null);
    }
}
