package dev.warren.spring;

import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Registers the health indicators. It uses reflection, because Spring Boot 4 has moved their types. */
final class HealthRegistrar implements ImportBeanDefinitionRegistrar {

    private static final String BOOT_3 = "org.springframework.boot.actuate.health.";
    private static final String BOOT_4 = "org.springframework.boot.health.contributor.";

    private final ClassLoader classes;
    private final Environment environment;
    private final ListableBeanFactory beans;

    HealthRegistrar(ClassLoader classes, Environment environment, BeanFactory beans) {
        this.classes = classes;
        this.environment = environment;
        this.beans = (ListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
        if (!ClassUtils.isPresent(packageIn(classes) + "HealthIndicator", classes)) {
            return;
        }
        boolean isDisabled = importer.getClassName().equals(WarrenDisabledAutoConfiguration.class.getName());
        Map.of("warren", Readiness.class, "warrenLiveness", Liveness.class).forEach((name, indicator) -> {
            // Without Warren, an indicator only keeps a group that names it from failing the start.
            if (!hasContributor(name) && (!isDisabled || isInGroup(name))) {
                registry.registerBeanDefinition(
                        name + "HealthIndicator", definition(isDisabled ? Disabled.class : indicator));
            }
        });
    }

    private static String packageIn(ClassLoader classes) {
        return ClassUtils.isPresent(BOOT_4 + "HealthIndicator", classes) ? BOOT_4 : BOOT_3;
    }

    /** Spring Boot names a contributor after its bean, without these suffixes. */
    private boolean hasContributor(String name) {
        return Stream.of("HealthContributor", "ReactiveHealthContributor")
                .map(it -> ClassUtils.resolveClassName(packageIn(classes) + it, classes))
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
                .anyMatch(it -> it.matches(name + "(?i)(HealthIndicator|HealthContributor)?"));
    }

    private boolean isInGroup(String name) {
        return Binder.get(environment)
                .bind("management.endpoint.health.group", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of())
                .values()
                .stream()
                .anyMatch(it -> it.matches("(?s).*\\b" + name + "\\b.*"));
    }

    /** Has no instance supplier, which AOT processing does not support. */
    private RootBeanDefinition definition(Class<? extends Indicator> indicator) {
        var definition = new RootBeanDefinition(indicator);
        definition.setAttribute(
                FactoryBean.OBJECT_TYPE_ATTRIBUTE,
                ClassUtils.resolveClassName(packageIn(classes) + "HealthIndicator", classes));
        return definition;
    }

    static final class Readiness extends Indicator {
        Readiness(WarrenTemplate template) {
            super(() -> template.warren().isReady(), () -> template.warren().health());
        }
    }

    static final class Liveness extends Indicator {
        Liveness(WarrenTemplate template) {
            super(() -> template.warren().isAlive(), Map::of);
        }
    }

    static final class Disabled extends Indicator {
        Disabled() {
            super(() -> true, () -> Map.of("enabled", false));
        }
    }

    abstract static class Indicator implements FactoryBean<Object> {

        private final BooleanSupplier isUp;
        private final Supplier<Map<String, Object>> details;
        private final ClassLoader classes = Objects.requireNonNull(ClassUtils.getDefaultClassLoader());

        Indicator(BooleanSupplier isUp, Supplier<Map<String, Object>> details) {
            this.isUp = isUp;
            this.details = details;
        }

        @Override
        public Class<?> getObjectType() {
            return ClassUtils.resolveClassName(packageIn(classes) + "HealthIndicator", classes);
        }

        @Override
        public Object getObject() {
            MethodInterceptor indicator = call -> switch (call.getMethod().getName()) {
                case "health", "getHealth" ->
                    health(call.getArguments().length == 0 || Boolean.TRUE.equals(call.getArguments()[0]));
                default -> call.getMethod().invoke(this, call.getArguments());
            };
            return new ProxyFactory(getObjectType(), indicator).getProxy(classes);
        }

        private Object health(boolean withDetails) throws ReflectiveOperationException {
            Object builder = ClassUtils.forName(packageIn(classes) + "Health", classes)
                    .getMethod(isUp.getAsBoolean() ? "up" : "down")
                    .invoke(null);
            if (withDetails) {
                builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details.get());
            }
            return builder.getClass().getMethod("build").invoke(builder);
        }
    }
}
