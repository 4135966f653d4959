package dev.warren.local;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * @deprecated Use {@link WithBrokerAndDatabase}.
 * @since 0.1.0
 */
@Deprecated
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@WithBrokerAndDatabase
@API(status = STABLE)
public @interface OnRealParts {

    /** @deprecated Use {@link WithBrokerAndDatabase}. */
    @Deprecated
    final class Parts extends TestResourceResolver {}
}
