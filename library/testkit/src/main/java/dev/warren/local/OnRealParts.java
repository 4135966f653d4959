package dev.warren.local;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * On a test, or a class of them: each parameter of type {@link DataSource} or {@link TestDatabase} is an empty database on a real PostgreSQL, each
 * {@link TestVhost} an empty vhost on a real RabbitMQ. They are found or started, and are gone after the test.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(OnRealParts.Parts.class)
@API(status = STABLE)
public @interface OnRealParts {

    /** Makes them. */
    final class Parts implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
            Class<?> type = parameter.getParameter().getType();
            return type == DataSource.class || type == TestDatabase.class || type == TestVhost.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
            Class<?> type = parameter.getParameter().getType();
            Object part = type == TestVhost.class
                    ? TestBroker.freshVhost()
                    : type == TestDatabase.class
                            ? TestDatabase.fresh()
                            : TestDatabase.fresh().pool();
            // Whatever can be closed there is closed after the test.
            test.getStore(Namespace.create(Parts.class)).put(part, part);
            return part;
        }
    }
}
