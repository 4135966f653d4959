package dev.warren.spring;

import dev.warren.internal.handlers.AdvisedCalls;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncAnnotationBeanPostProcessor;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** Refuses the Spring advice that would make a listener lose or repeat events, and guards against all other. */
record ListenerAdvice(ListenerMethod listener) {

    /** @throws IllegalArgumentException if an annotation of the method or its class cannot be honoured */
    void checkAnnotations() {
        // Without @EnableAsync the annotation has no effect.
        if (has(Async.class)
                && listener.beans().getBeanNamesForType(AsyncAnnotationBeanPostProcessor.class, false, false).length
                        > 0) {
            throw new IllegalArgumentException("""
                    with @Async, the event would count as handled before the method has run, and a failure would lose \
                    it. Remove @Async; for parallel calls, set @WarrenListener(concurrency = …)""");
        }
        if (has(SendTo.class) && listener.method().getReturnType() != void.class) {
            throw new IllegalArgumentException(
                    "with @SendTo, its result would not be sent. Publish the result with WarrenTemplate, and return void");
        }
        var attribute = ListenerTransactions.attribute(listener.beans(), listener.type(), listener.method());
        Stream.of(Propagation.values())
                .filter(it -> attribute != null && it.value() == attribute.getPropagationBehavior())
                .forEach(this::check);
    }

    private boolean has(Class<? extends Annotation> annotation) {
        return AnnotatedElementUtils.hasAnnotation(listener.method(), annotation)
                || AnnotatedElementUtils.hasAnnotation(listener.type(), annotation);
    }

    private void check(Propagation propagation) {
        boolean leavesTransaction = switch (propagation) {
            case REQUIRES_NEW, NOT_SUPPORTED, NEVER -> true;
            case REQUIRED, SUPPORTS, MANDATORY, NESTED -> false;
        };
        if (listener.options().transactional() && leavesTransaction) {
            throw new IllegalArgumentException("""
                    with propagation %s, the method cannot run in the transaction that marks the event as handled, so \
                    the event would not take effect exactly once. Remove the propagation, because each event already \
                    has its own transaction, or set @WarrenListener(transactional = false)""".formatted(propagation));
        }
        if (!listener.options().transactional() && propagation == Propagation.MANDATORY) {
            throw new IllegalArgumentException(
                    "propagation MANDATORY needs a transaction. Remove it, or remove transactional = false");
        }
    }

    /**
     * Returns the method to call on the bean, after adding {@link AdvisedCalls} to a proxy with other advice.
     *
     * @throws IllegalArgumentException if the method cannot be called through the proxy
     */
    Method prepare(Object bean) {
        Method method = listener.method();
        Method invocable;
        try {
            invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(
                    "it cannot be called through the bean's proxy. Make it public, and declare it in the proxy's interface if there is one",
                    e);
        }
        if (AopUtils.isCglibProxy(bean) && Modifier.isFinal(method.getModifiers()) && hasFields()) {
            throw new IllegalArgumentException(
                    "it is final, so it would run on the bean's proxy, whose fields are null. Remove final; in Kotlin, make it open");
        }
        if (bean instanceof Advised proxy && listener.options().transactional()) {
            guard(proxy);
        }
        return invocable;
    }

    private boolean hasFields() {
        return Stream.of(listener.method().getDeclaringClass().getDeclaredFields())
                .anyMatch(it -> !Modifier.isStatic(it.getModifiers()));
    }

    private void guard(Advised proxy) {
        synchronized (proxy) {
            Advisor[] all = proxy.getAdvisors();
            List<Integer> applied = IntStream.range(0, all.length)
                    .filter(i -> applies(all[i]))
                    .boxed()
                    .toList();
            if (applied.stream().anyMatch(i -> all[i] instanceof Guard)
                    || applied.stream().allMatch(i -> all[i].getAdvice() instanceof TransactionInterceptor)) {
                return;
            }
            if (proxy.isFrozen()) {
                throw new IllegalArgumentException(
                        "its proxy is frozen, so Warren cannot undo a call that its advice repeats. Set transactional = false");
            }
            boolean endsInTransaction = all[applied.getLast()].getAdvice() instanceof TransactionInterceptor;
            proxy.addAdvisor(
                    endsInTransaction ? applied.getLast() : all.length,
                    new Guard(listener, call -> AdvisedCalls.rethrow(call::proceed)));
            proxy.addAdvisor(new Guard(listener, call -> AdvisedCalls.isolate(call::proceed, FailedCall::mark)));
        }
    }

    private boolean applies(Advisor advisor) {
        return !(advisor.getAdvice() instanceof ExposeInvocationInterceptor)
                && (!(advisor instanceof PointcutAdvisor pointcut)
                        || (pointcut.getPointcut().getClassFilter().matches(listener.type())
                                && pointcut.getPointcut()
                                        .getMethodMatcher()
                                        .matches(listener.method(), listener.type())));
    }

    private static final class Guard extends StaticMethodMatcherPointcutAdvisor {
        private final Class<?> type;
        private final Method listener;

        Guard(ListenerMethod listener, MethodInterceptor advice) {
            super(advice);
            this.type = listener.type();
            this.listener = listener.method();
        }

        @Override
        public boolean matches(Method method, Class<?> target) {
            return AopUtils.getMostSpecificMethod(method, type).equals(listener);
        }
    }
}
