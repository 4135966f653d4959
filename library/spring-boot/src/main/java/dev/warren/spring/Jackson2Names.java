package dev.warren.spring;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;

/**
 * Lets Jackson 3 read a constructor's parameter under the name that Jackson 2 writes. Without its Kotlin module,
 * Jackson 2 does not connect a parameter's annotations with the getter.
 */
final class Jackson2Names extends AnnotationIntrospectorPair {

    private final CheckedCodec writer;
    private final boolean usesFormats;
    private final Predicate<String> hasKotlinName;

    Jackson2Names(
            AnnotationIntrospector standard,
            CheckedCodec writer,
            boolean usesFormats,
            Predicate<String> hasKotlinName) {
        super(standard, nopInstance());
        this.writer = writer;
        this.usesFormats = usesFormats;
        this.hasKotlinName = hasKotlinName;
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
        List<PropertyName> declared = super.findPropertyAliases(config, member);
        if (!(member instanceof AnnotatedParameter parameter)) {
            return declared;
        }
        String name = config.getAnnotationIntrospector().findImplicitPropertyName(config, parameter);
        var aliases = new ArrayList<>(Objects.requireNonNullElse(declared, List.<PropertyName>of()));
        if (name != null) {
            Class<?> owner = parameter.getDeclaringClass();
            JsonFields written = writer.writtenFields(owner, owner);
            PropertyName own = findNameForDeserialization(config, parameter);
            // Otherwise two fields of Warren's own message would set the parameter.
            if (own == null
                    || own.isEmpty()
                    || (hasKotlinName.test(own.getSimpleName())
                            && written.properties().stream().noneMatch(it -> own.hasSimpleName(it.name())))) {
                written.nameOf(name).map(PropertyName::new).ifPresent(aliases::add);
            }
        }
        return aliases;
    }

    @Override
    public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated member) {
        return usesFormats || !(member instanceof AnnotatedParameter) ? super.findFormat(config, member) : null;
    }
}
