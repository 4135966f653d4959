package dev.warren.local;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects a real database and broker into the parameters of a JUnit test. Annotate a test method or a test class. Each
 * {@link DataSource} or {@link TestDatabase} parameter receives a new, empty PostgreSQL database. Each
 * {@link TestVhost} parameter receives a new, empty RabbitMQ virtual host.
 *
 * <p>The servers are found or started on first use. After the test, connection pools are closed and virtual hosts are
 * deleted. Databases are deleted when the JVM exits.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(TestResourceResolver.class)
public @interface WithBrokerAndDatabase {}
