package dev.warren.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestVhost;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** The application also has Spring Boot's support for RabbitMQ, Flyway and Liquibase. */
class BesideOtherStartersIT {

    private static TestVhost vhost;

    @AutoClose
    private final TestApplication application = new TestApplication();

    @Test
    void flyway_and_spring_amqp_work_and_connection_details_override_the_properties() throws Exception {
        vhost = application.vhost;
        var context = application.start(
                List.of(Echo.class, WithConnectionDetails.class),
                "spring.rabbitmq.addresses=amqp://wrong:wrong@%s:%s/wrong".formatted(vhost.host(), vhost.port()),
                "spring.rabbitmq.listener.simple.prefetch=5",
                "spring.liquibase.enabled=false");

        application.handlesAnEvent();
        context.getBean(Echo.class).receivesWhatItSends();
        assertThat(application.tables()).contains("by_flyway", "messaging_schema_history");
        assertThat(application.health()).startsWith("200").contains("\"warren\":{", "\"rabbit\":{");
    }

    @Test
    void liquibase_works() {
        application.start(
                List.of(),
                "spring.rabbitmq.addresses=" + application.vhost.amqpUri(),
                "spring.flyway.enabled=false",
                "spring.liquibase.change-log=classpath:db/changelog/changes.sql");

        application.handlesAnEvent();
        assertThat(application.tables()).contains("by_liquibase", "messaging_schema_history");
    }

    @Import(ConnectionDetails.class)
    static class WithConnectionDetails {}

    /** Registers the bean that {@code @ServiceConnection} would. Its package depends on the version of Spring Boot. */
    static class ConnectionDetails implements ImportBeanDefinitionRegistrar {

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
            var type = Stream.of("autoconfigure.amqp", "amqp.autoconfigure", "rabbitmq.autoconfigure")
                    .map("org.springframework.boot.%s.RabbitConnectionDetails"::formatted)
                    .filter(it -> ClassUtils.isPresent(it, null))
                    .map(it -> ClassUtils.resolveClassName(it, null))
                    .findFirst()
                    .orElseThrow();
            var definition = new RootBeanDefinition(type);
            definition.setInstanceSupplier(() -> details(type));
            registry.registerBeanDefinition("connectionDetails", definition);
        }

        private Object details(Class<?> type) {
            return Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                        case "getUsername" -> vhost.user();
                        case "getPassword" -> vhost.password();
                        case "getVirtualHost" -> vhost.name();
                        case "getFirstAddress" -> address(type);
                        case "getAddresses" -> List.of(address(type));
                        case "getSslBundle" -> null;
                        default -> method.invoke(this, arguments);
                    });
        }

        private static Object address(Class<?> details) throws ReflectiveOperationException {
            return Class.forName(details.getName() + "$Address")
                    .getConstructor(String.class, int.class)
                    .newInstance(vhost.host(), vhost.port());
        }
    }
}
