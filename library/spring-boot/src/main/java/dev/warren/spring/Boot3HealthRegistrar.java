package dev.warren.spring;

import dev.warren.Warren;
import java.util.Map;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Registers the health indicator on Spring Boot 3. It uses reflection because the starter compiles against Boot 4. */
final class Boot3HealthRegistrar implements ImportBeanDefinitionRegistrar {

    private static final String PACKAGE = "org.springframework.boot.actuate.health.";

    private final ClassLoader classes;

    Boot3HealthRegistrar(ClassLoader classes) {
        this.classes = classes;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
        if (ClassUtils.isPresent(PACKAGE + "HealthIndicator", classes)) {
            var type = ClassUtils.resolveClassName(PACKAGE + "HealthIndicator", classes);
            // Not an instance supplier, which AOT processing does not support.
            var definition = new RootBeanDefinition(Indicator.class);
            definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, type);
            registry.registerBeanDefinition("warrenHealthIndicator", definition);
        }
    }

    static final class Indicator implements FactoryBean<Object> {
        private final WarrenTemplate template;
        private final ClassLoader classes = Objects.requireNonNull(ClassUtils.getDefaultClassLoader());

        Indicator(WarrenTemplate template) {
            this.template = template;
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
                    .getMethod(warren.isReady() ? "up" : "down")
                    .invoke(null);
            if (withDetails) {
                builder.getClass().getMethod("withDetails", Map.class).invoke(builder, warren.health());
            }
            return builder.getClass().getMethod("build").invoke(builder);
        }
    }
}
