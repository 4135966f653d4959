package dev.warren.micronaut;

import io.micronaut.context.BeanContext;
import io.micronaut.context.BeanRegistration;
import io.micronaut.context.exceptions.NoSuchBeanException;
import io.micronaut.context.exceptions.NonUniqueBeanException;
import io.micronaut.core.reflect.ClassUtils;
import io.micronaut.core.type.Argument;
import io.micronaut.transaction.TransactionOperations;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Stream;

/** Finds the transaction manager that the application's {@code @Transactional} methods use. */
final class TransactionManagers {

    record Chosen(TransactionOperations<?> manager, TransactionResource resource) {}

    private static final String SUPPORTED = "Use that of micronaut-data-jdbc or micronaut-data-hibernate-jpa for the"
            + " primary data source, and make it the primary transaction manager";

    private TransactionManagers() {}

    /** @throws IllegalStateException if Warren cannot join its transactions */
    static Chosen find(BeanContext beans) {
        BeanRegistration<?> found = registration(beans);
        var manager = (TransactionOperations<?>) found.getBean();
        List<Argument<?>> types = found.getBeanDefinition().getTypeArguments(TransactionOperations.class);
        String resource = types.isEmpty() ? "" : types.getFirst().getType().getName();
        if (resource.equals(Connection.class.getName())) {
            return new Chosen(manager, new TransactionResource.Jdbc());
        }
        if (resource.equals(HibernateResource.SESSION)) {
            return new Chosen(manager, new HibernateResource());
        }
        throw new IllegalStateException("Warren does not support the transaction manager %s. %s"
                .formatted(manager.getClass().getName(), SUPPORTED));
    }

    @SuppressWarnings("rawtypes") // Argument.of takes a class
    private static BeanRegistration<?> registration(BeanContext beans) {
        try {
            return beans.getBeanRegistration(TransactionOperations.class, null);
        } catch (NonUniqueBeanException e) {
            // Every @Transactional then names its manager. Hibernate's replaces that for JDBC on a data source.
            return Stream.concat(
                            ClassUtils.forName(HibernateResource.SESSION, beans.getClassLoader()).stream(),
                            Stream.of(Connection.class))
                    .map(resource -> Argument.of(TransactionOperations.class, resource))
                    .filter(beans::containsBean)
                    .findFirst()
                    .map(type -> beans.getBeanRegistration(type, null))
                    .orElseThrow(() -> new IllegalStateException(
                            "Warren supports none of the transaction managers. " + SUPPORTED, e));
        } catch (NoSuchBeanException e) {
            throw new IllegalStateException("Warren needs a transaction manager. " + SUPPORTED, e);
        }
    }
}
