package dev.warren.spring;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Reports Warren's health to Spring Boot Actuator, whose health types moved to another package in Spring Boot 4. */
@Configuration(proxyBeanMethods = false)
@Import(Boot3HealthRegistrar.class)
class HealthConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class Boot4 {

        @Bean
        HealthIndicator warrenHealthIndicator(WarrenTemplate template) {
            return () -> {
                var warren = template.warren();
                return (warren.isReady() ? Health.up() : Health.down())
                        .withDetails(warren.health())
                        .build();
            };
        }

        @Bean
        HealthIndicator warrenLivenessHealthIndicator(WarrenTemplate template) {
            return () -> (template.warren().isAlive() ? Health.up() : Health.down()).build();
        }
    }
}
