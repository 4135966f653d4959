package dev.warren.spring;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Records events in memory if {@code warren.enabled} is false. */
@AutoConfiguration
@ConditionalOnProperty(name = "warren.enabled", havingValue = "false")
@Import(HealthRegistrar.class)
class WarrenDisabledAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(WarrenTemplate.class)
    @Import(RecordingConfiguration.class)
    static class WithoutOwnTemplate {

        @Bean
        RecordingBackend warrenRecordingBackend(ConfigurableListableBeanFactory beans, Environment environment) {
            return new RecordingBackend(beans, environment, /* isSlice= */ false);
        }
    }
}
