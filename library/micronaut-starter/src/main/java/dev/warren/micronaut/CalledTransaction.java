package dev.warren.micronaut;

import dev.warren.internal.handlers.CalledMethods;
import io.micronaut.aop.MethodInterceptor;
import io.micronaut.aop.MethodInvocationContext;
import io.micronaut.context.BeanContext;
import io.micronaut.core.annotation.AnnotationMetadata;
import io.micronaut.transaction.TransactionDefinition.Isolation;
import io.micronaut.transaction.TransactionDefinition.Propagation;
import io.micronaut.transaction.TransactionOperations;
import io.micronaut.transaction.TransactionOperationsRegistry;
import io.micronaut.transaction.annotation.Transactional;
import java.sql.Connection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports to {@link CalledMethods} a method whose isolation level would be ignored in a listener's transaction. */
record CalledTransaction(BeanContext beans, int isolation) implements MethodInterceptor<Object, Object> {

    /** Returns empty if the method can lose nothing in a listener's transaction. */
    static Optional<CalledTransaction> of(BeanContext beans, AnnotationMetadata method) {
        var propagation = method.enumValue(Transactional.class, "propagation", Propagation.class)
                .orElse(Propagation.REQUIRED);
        return method.enumValue(Transactional.class, "isolation", Isolation.class)
                .map(Isolation::getCode)
                .filter(it ->
                        CalledMethods.isStrict(it) && !ListenerMethods.LEAVING_THE_TRANSACTION.contains(propagation))
                .map(it -> new CalledTransaction(beans, it));
    }

    @Override
    public @Nullable Object intercept(MethodInvocationContext<Object, Object> call) {
        String name = call.getDeclaringType().getSimpleName() + "." + call.getMethodName();
        CalledMethods.requireIsolation(isolation, name, transaction -> isCurrent(call, transaction));
        return call.proceed();
    }

    private boolean isCurrent(AnnotationMetadata method, Connection transaction) {
        TransactionOperations<?> manager = beans.getBean(TransactionOperationsRegistry.class)
                .provideSynchronous(
                        TransactionOperations.class,
                        method.stringValue(Transactional.class).orElse(null));
        var transactions = beans.getBean(ManagedTransactions.class);
        return transactions.isManager(manager) && transactions.runsOn(transaction);
    }
}
