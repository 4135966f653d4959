package dev.warren.spring;

import dev.warren.Warren;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Registers the health indicators on Spring Boot 3. It uses reflection because the starter compiles against Boot 4. */
final class Boot3HealthRegistrar implements ImportBeanDefinitionRegistrar {

    private static final String PACKAGE = "org.springframework.boot.actuate.health.";

    private final ClassLoader classes;

    Boot3HealthRegistrar(ClassLoader classes) {
        this.classes = classes;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
        if (ClassUtils.isPresent(PACKAGE + "HealthIndicator", classes)) {
            registry.registerBeanDefinition("warrenHealthIndicator", definition(Readiness.class));
            registry.registerBeanDefinition("warrenLivenessHealthIndicator", definition(Liveness.class));
        }
    }

    /** Has no instance supplier, which AOT processing does not support. */
    private RootBeanDefinition definition(Class<? extends Indicator> indicator) {
        var definition = new RootBeanDefinition(indicator);
        definition.setAttribute(
                FactoryBean.OBJECT_TYPE_ATTRIBUTE, ClassUtils.resolveClassName(PACKAGE + "HealthIndicator", classes));
        return definition;
    }

    static final class Readiness extends Indicator {
        Readiness(WarrenTemplate template) {
            super(template, Warren::isReady, Warren::health);
        }
    }

    static final class Liveness extends Indicator {
        Liveness(WarrenTemplate template) {
            super(template, Warren::isAlive, warren -> Map.of());
        }
    }

    abstract static class Indicator implements FactoryBean<Object> {
        private final WarrenTemplate template;
        private final Predicate<Warren> isUp;
        private final Function<Warren, Map<String, Object>> details;
        private final ClassLoader classes = Objects.requireNonNull(ClassUtils.getDefaultClassLoader());

        Indicator(WarrenTemplate template, Predicate<Warren> isUp, Function<Warren, Map<String, Object>> details) {
            this.template = template;
            this.isUp = isUp;
            this.details = details;
        }

        @Override
        public Class<?> getObjectType() {
            return ClassUtils.resolveClassName(PACKAGE + "HealthIndicator", classes);
        }

        @Override
        public Object getObject() {
            MethodInterceptor indicator = call -> switch (call.getMethod().getName()) {
                case "health" -> health(template.warren(), true);
                case "getHealth" -> health(template.warren(), Boolean.TRUE.equals(call.getArguments()[0]));
                default -> call.getMethod().invoke(this, call.getArguments());
            };
            return new ProxyFactory(getObjectType(), indicator).getProxy(classes);
        }

        private Object health(Warren warren, boolean withDetails) throws ReflectiveOperationException {
            Object builder = ClassUtils.forName(PACKAGE + "Health", classes)
                    .getMethod(isUp.test(warren) ? "up" : "down")
                    .invoke(null);
            if (withDetails) {
                builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details.apply(warren));
            }
            return builder.getClass().getMethod("build").invoke(builder);
        }
    }
}
