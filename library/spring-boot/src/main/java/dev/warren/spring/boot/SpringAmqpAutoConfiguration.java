package dev.warren.spring.boot;

import com.rabbitmq.client.impl.CredentialsProvider;
import com.rabbitmq.client.impl.CredentialsRefreshService;
import com.rabbitmq.client.impl.MicrometerMetricsCollector;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.config.RabbitListenerConfigUtils;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitMessagingTemplate;
import org.springframework.amqp.rabbit.core.RabbitOperations;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;

/**
 * Configures Spring AMQP in a Spring Boot 4 application that has none of Boot's starters for RabbitMQ. Warren needs only
 * the connection factory. The other beans let an application that has replaced Boot's starter with Warren's keep its
 * own Spring AMQP code: without them, a {@code @RabbitListener} would silently stop. No bean connects until it is used.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnMissingClass({
    "org.springframework.boot.autoconfigure.amqp.RabbitAutoConfiguration",
    "org.springframework.boot.amqp.autoconfigure.RabbitAutoConfiguration",
    "org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration"
})
class SpringAmqpAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(SpringAmqpAutoConfiguration.class);

    private static final String PREFIX = "spring.rabbitmq";

    private static final List<String> APPLIED_BY_BOOT_ONLY =
            List.of("cache", "listener", "publisher-confirm-type", "publisher-returns", "stream", "template");

    SpringAmqpAutoConfiguration(Environment environment) {
        var ignored = APPLIED_BY_BOOT_ONLY.stream()
                .flatMap(name -> Properties.namesSet(environment, PREFIX + "." + name))
                .sorted()
                .toList();
        if (!ignored.isEmpty()) {
            log.warn(
                    "These settings are ignored: {}. They do not affect Warren. If @RabbitListener methods or a"
                            + " RabbitTemplate need them, add spring-boot-starter-rabbitmq (before Spring Boot 4.2:"
                            + " spring-boot-starter-amqp) to the application's dependencies; otherwise remove them",
                    String.join(", ", ignored));
        }
    }

    @Bean
    @ConditionalOnMissingBean(ConnectionFactory.class)
    CachingConnectionFactory rabbitConnectionFactory(
            Environment environment,
            ResourceLoader resources,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<ServiceConnectionDetails> container,
            ObjectProvider<MeterRegistry> meters,
            ObjectProvider<CredentialsProvider> credentials,
            ObjectProvider<CredentialsRefreshService> refresh)
            throws Exception {
        var factory = Binder.get(environment)
                .bindOrCreate(PREFIX, RabbitSettings.class)
                .connectionFactory(resources, bundles, container.getIfAvailable());
        credentials.ifUnique(factory.getRabbitConnectionFactory()::setCredentialsProvider);
        refresh.ifUnique(factory.getRabbitConnectionFactory()::setCredentialsRefreshService);
        meters.ifUnique(registry -> factory.getRabbitConnectionFactory()
                .setMetricsCollector(new MicrometerMetricsCollector(registry, "rabbitmq", Tags.of("name", "rabbit"))));
        return factory;
    }

    @Bean
    @ConditionalOnSingleCandidate(ConnectionFactory.class)
    @ConditionalOnMissingBean(RabbitOperations.class)
    RabbitTemplate rabbitTemplate(ConnectionFactory connections, ObjectProvider<MessageConverter> converter) {
        var template = new RabbitTemplate(connections);
        converter.ifUnique(template::setMessageConverter);
        return template;
    }

    @Bean
    @ConditionalOnSingleCandidate(RabbitTemplate.class)
    @ConditionalOnMissingBean
    RabbitMessagingTemplate rabbitMessagingTemplate(RabbitTemplate template) {
        return new RabbitMessagingTemplate(template);
    }

    @Bean
    @ConditionalOnSingleCandidate(ConnectionFactory.class)
    @ConditionalOnMissingBean
    @ConditionalOnProperty(name = PREFIX + ".dynamic", matchIfMissing = true)
    AmqpAdmin amqpAdmin(ConnectionFactory connections) {
        return new RabbitAdmin(connections);
    }

    @Bean
    @ConditionalOnSingleCandidate(ConnectionFactory.class)
    @ConditionalOnMissingBean(name = "rabbitListenerContainerFactory")
    SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(
            ConnectionFactory connections, ObjectProvider<MessageConverter> converter) {
        var factory = new SimpleRabbitListenerContainerFactory();
        factory.setConnectionFactory(connections);
        converter.ifUnique(factory::setMessageConverter);
        return factory;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(name = RabbitListenerConfigUtils.RABBIT_LISTENER_ANNOTATION_PROCESSOR_BEAN_NAME)
    @EnableRabbit
    static class Listeners {}

    /** Spring Boot does not start an application whose health group names an indicator that does not exist. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @Conditional(RabbitHealthCondition.class)
    static class RabbitHealth {

        @Bean
        @ConditionalOnEnabledHealthIndicator("rabbit")
        @ConditionalOnMissingBean(name = {"rabbitHealthIndicator", "rabbitHealthContributor"})
        HealthIndicator rabbitHealthContributor(ConnectionFactory connections) {
            var template = new RabbitTemplate(connections);
            return new AbstractHealthIndicator("Rabbit health check failed") {
                @Override
                protected void doHealthCheck(Health.Builder health) {
                    String version = template.execute(channel -> String.valueOf(
                            channel.getConnection().getServerProperties().get("version")));
                    health.up().withDetail("version", String.valueOf(version));
                }
            };
        }
    }
}
