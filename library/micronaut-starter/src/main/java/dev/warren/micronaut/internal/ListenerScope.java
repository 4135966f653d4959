package dev.warren.micronaut.internal;

import dev.warren.micronaut.WarrenListener;
import io.micronaut.context.annotation.DefaultScope;
import io.micronaut.context.annotation.Secondary;
import io.micronaut.core.annotation.AnnotationUtil;
import io.micronaut.inject.ast.ClassElement;
import io.micronaut.inject.ast.ElementQuery;
import io.micronaut.inject.visitor.TypeElementVisitor;
import io.micronaut.inject.visitor.VisitorContext;
import jakarta.inject.Singleton;

/**
 * Makes a listener's class a singleton unless it has a scope, as {@code @RabbitListener} does. It runs only in a build
 * whose annotation processors see the starter; {@code UnseenListeners} covers the others.
 */
public final class ListenerScope implements TypeElementVisitor<Object, Object> {

    @Override
    public void visitClass(ClassElement type, VisitorContext context) {
        if (!type.isAbstract()
                && !type.isInterface()
                && !type.hasStereotype(AnnotationUtil.SCOPE)
                && !type.hasStereotype(DefaultScope.class)
                && type.getEnclosedElement(ElementQuery.ALL_METHODS
                                .onlyDeclared()
                                .annotated(it -> it.hasStereotype(WarrenListener.class)))
                        .isPresent()) {
            type.annotate(Singleton.class);
            type.annotate(Secondary.class);
            type.annotate(DefaultScope.class, it -> it.value(Singleton.class));
        }
    }

    @Override
    public VisitorKind getVisitorKind() {
        return VisitorKind.ISOLATING;
    }
}
