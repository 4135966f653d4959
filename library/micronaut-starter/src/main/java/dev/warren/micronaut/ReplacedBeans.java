package dev.warren.micronaut;

import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.core.reflect.ClassUtils;
import io.micronaut.core.type.Argument;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.qualifiers.Qualifiers;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the beans that Micronaut removes for {@link Replaces}. It still reports their methods. */
final class ReplacedBeans {

    private final BeanContext context;
    private final Collection<BeanDefinition<?>> replacements;

    ReplacedBeans(BeanContext context) {
        this.context = context;
        replacements = context.getBeanDefinitions(Qualifiers.byStereotype(Replaces.class));
    }

    /**
     * Micronaut removes a bean only from the beans of a type that its replacement has too. If several replacements share
     * a type with the bean, this prefers the one that names its class.
     */
    Optional<BeanDefinition<?>> replacementOf(BeanDefinition<?> bean) {
        Class<?> own = ListenerMethods.classOf(bean);
        return ClassUtils.resolveHierarchy(own).stream()
                .filter(type -> !type.getName().startsWith("java.") && bean.isCandidateBean(Argument.of(type)))
                .filter(type -> replacements.stream().anyMatch(it -> type.isAssignableFrom(it.getBeanType())))
                .filter(type -> context.getBeanDefinitions(type).stream().noneMatch(it -> isSame(it, bean)))
                .flatMap(type -> replacements.stream()
                        .filter(it -> type.isAssignableFrom(it.getBeanType()) && !isSame(it, bean)))
                .min(Comparator.comparing(it -> !it.classValue(Replaces.class).equals(Optional.of(own))));
    }

    /** A bean with advice has two definitions, and a factory can create a mock of the same class. */
    private static boolean isSame(BeanDefinition<?> one, BeanDefinition<?> other) {
        return ListenerMethods.classOf(one).equals(ListenerMethods.classOf(other))
                && one.hasStereotype(Replaces.class) == other.hasStereotype(Replaces.class);
    }
}
