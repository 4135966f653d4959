package dev.warren.spring.boot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Removes the beans that Spring Boot 3 creates only because the starter puts Flyway and Spring AMQP on the class path.
 * Spring Boot 4 needs a starter for each. This is an initializer so that it also applies to test slices such as
 * {@code @DataJpaTest}, where a Flyway bean would stop Hibernate from creating the schema.
 */
final class Boot3SideEffects implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String BOOT_FLYWAY = "org.springframework.boot.autoconfigure.flyway.";

    private static final List<String> FLYWAY_BEAN_TYPES = List.of(
            BOOT_FLYWAY + "FlywayConfigurationCustomizer",
            BOOT_FLYWAY + "FlywayMigrationStrategy",
            BOOT_FLYWAY + "FlywayMigrationInitializer",
            "org.flywaydb.core.Flyway",
            "org.flywaydb.core.api.callback.Callback",
            "org.flywaydb.core.api.migration.JavaMigration");

    /** The names of Flyway's migrations and callbacks. Liquibase's change logs may be in the same folder. */
    private static final String FLYWAY_FILE = "([VRB].*__|before[A-Z]|after[A-Z]).*";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (!AotDetector.useGeneratedArtifacts()
                && ClassUtils.isPresent(BOOT_FLYWAY + "FlywayAutoConfiguration", context.getClassLoader())
                && context.getBeanFactory() instanceof BeanDefinitionRegistry registry) {
            // As a bean, it runs after the configuration classes have been read.
            var remover = new RootBeanDefinition(Remover.class, () -> new Remover(context));
            // AOT processing generates no code for the removed beans, so it needs none for this one.
            remover.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
            registry.registerBeanDefinition(Boot3SideEffects.class.getName(), remover);
        }
    }

    private record Remover(ConfigurableApplicationContext context) implements BeanDefinitionRegistryPostProcessor {

        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            if (isBoots("flyway") && !usesFlyway()) {
                Stream.of("flyway", "flywayInitializer", "flywayEndpoint")
                        .filter(this::isBoots)
                        .forEach(registry::removeBeanDefinition);
            }
            if (isBoots("rabbitHealthContributor")
                    && !RabbitHealthCondition.isRequested(context.getEnvironment())
                    && !usesSpringAmqp()) {
                registry.removeBeanDefinition("rabbitHealthContributor");
            }
        }

        private boolean usesFlyway() {
            return Properties.anySet(context.getEnvironment(), "spring.flyway")
                    || FLYWAY_BEAN_TYPES.stream().anyMatch(this::hasOwnBean)
                    || hasMigrations();
        }

        private boolean hasOwnBean(String type) {
            var names = beans().getBeanNamesForType(
                            ClassUtils.resolveClassName(type, context.getClassLoader()), true, false);
            return !Stream.of(names).allMatch(this::isBoots);
        }

        private boolean hasMigrations() {
            try {
                return Stream.of(context.getResources("classpath*:db/migration/**/*"))
                        .anyMatch(it -> String.valueOf(it.getFilename()).matches(FLYWAY_FILE));
            } catch (IOException e) {
                throw new UncheckedIOException("Could not look for the application's migrations in db/migration", e);
            }
        }

        private boolean usesSpringAmqp() {
            return Stream.of(beans().getBeanDefinitionNames())
                    .filter(name -> !name.startsWith("org.springframework.") && !isBoots(name))
                    .map(name -> beans().getType(name, false))
                    .filter(type -> type != null && !type.getName().startsWith("org.springframework.boot."))
                    .anyMatch(Remover::refersToSpringAmqp);
        }

        /** Looks at the type, its fields and its listener methods, inherited ones included. */
        private static boolean refersToSpringAmqp(Class<?> bean) {
            return Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(
                            Stream.of(type),
                            Stream.of(type.getDeclaredAnnotations()).map(Annotation::annotationType),
                            Stream.of(type.getDeclaredFields()).map(Field::getGenericType),
                            Stream.of(type.getDeclaredMethods())
                                    .flatMap(method -> Stream.of(method.getDeclaredAnnotations()))
                                    .map(Annotation::annotationType)))
                    .<Type>flatMap(types -> types)
                    .anyMatch(type -> type.getTypeName().contains("org.springframework.amqp."));
        }

        /** Whether one of Spring Boot's auto-configurations defines this bean. */
        private boolean isBoots(String name) {
            return beans().containsBeanDefinition(name)
                    && String.valueOf(beans().getBeanDefinition(name).getFactoryBeanName())
                            .startsWith("org.springframework.boot.");
        }

        private ConfigurableListableBeanFactory beans() {
            return context.getBeanFactory();
        }
    }
}
