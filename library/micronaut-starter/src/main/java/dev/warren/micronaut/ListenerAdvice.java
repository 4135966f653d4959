package dev.warren.micronaut;

import dev.warren.internal.handlers.AdvisedCalls;
import io.micronaut.aop.Interceptor;
import io.micronaut.aop.InterceptorKind;
import io.micronaut.aop.InterceptorRegistry;
import io.micronaut.aop.MethodInterceptor;
import io.micronaut.context.BeanContext;
import io.micronaut.context.BeanRegistration;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.core.beans.BeanConstructor;
import io.micronaut.core.type.Executable;
import io.micronaut.transaction.interceptor.TransactionalInterceptor;
import io.micronaut.transaction.support.ExceptionUtil;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@link AdvisedCalls} to each listener that has other advice than its transaction, such as {@code @Retryable},
 * and {@link CalledTransaction} to the methods that a listener may call.
 */
@Singleton
final class ListenerAdvice implements BeanCreatedEventListener<InterceptorRegistry> {

    @Override
    public InterceptorRegistry onCreated(BeanCreatedEvent<InterceptorRegistry> event) {
        return new Guarding(event.getBean(), event.getSource());
    }

    private record Guarding(InterceptorRegistry registry, BeanContext beans) implements InterceptorRegistry {

        @Override
        @SuppressWarnings("unchecked") // the guards accept any bean
        public <T> Interceptor<T, ?>[] resolveInterceptors(
                Executable<T, ?> method,
                Collection<BeanRegistration<Interceptor<T, ?>>> candidates,
                InterceptorKind kind) {
            var chain =
                    new ArrayList<Interceptor<?, ?>>(List.of(registry.resolveInterceptors(method, candidates, kind)));
            if (kind == InterceptorKind.AROUND
                    && method.getAnnotationMetadata().hasStereotype(WarrenListener.class)
                    && !chain.stream().allMatch(TransactionalInterceptor.class::isInstance)) {
                guard(chain);
            }
            if (chain.stream().anyMatch(TransactionalInterceptor.class::isInstance)) {
                CalledTransaction.of(beans, method.getAnnotationMetadata()).ifPresent(chain::addFirst);
            }
            return chain.toArray(Interceptor[]::new);
        }

        private void guard(List<Interceptor<?, ?>> chain) {
            MethodInterceptor<Object, Object> rethrow = call -> unchecked(() -> AdvisedCalls.rethrow(call::proceed));
            MethodInterceptor<Object, Object> isolate = call -> unchecked(
                    () -> AdvisedCalls.isolate(call::proceed, () -> beans.getBean(ManagedTransactions.class)::clear));
            chain.add(chain.size() - (chain.getLast() instanceof TransactionalInterceptor ? 1 : 0), rethrow);
            chain.add(isolate);
        }

        @Override
        public <T> Interceptor<T, T>[] resolveConstructorInterceptors(
                BeanConstructor<T> constructor, Collection<BeanRegistration<Interceptor<T, T>>> candidates) {
            return registry.resolveConstructorInterceptors(constructor, candidates);
        }
    }

    private static @Nullable Object unchecked(AdvisedCalls.Proceed step) {
        try {
            return step.run();
        } catch (Throwable e) {
            return ExceptionUtil.sneakyThrow(e);
        }
    }
}
