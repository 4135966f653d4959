package dev.warren.internal.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a component of a record: it is a setting, called as the component in kebab-case, below the name of the record's {@link Group}. Adapters bind
 * these, and the list of settings is made of them, so that all say the same.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

    /** What holds where nobody sets it, as it is written in a configuration; empty for nothing. */
    String usual() default "";

    /** For people, in Markdown. */
    String meaning();

    /** On a record whose components are settings, or groups within this one. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Group {

        /** What the names of its settings begin with, such as {@code messaging.outbox}. */
        String name();

        /** For people, in Markdown. */
        String meaning();
    }
}
