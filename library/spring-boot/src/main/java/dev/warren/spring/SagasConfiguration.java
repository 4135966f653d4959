package dev.warren.spring;

import dev.warren.Sagas;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;

/** Makes {@link Sagas} injectable. */
@Configuration(proxyBeanMethods = false)
class SagasConfiguration {

    /** A prototype, because Warren starts after the singletons, and a restarted context has a new instance. */
    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    Sagas warrenSagas(WarrenTemplate template) {
        return template.warren().sagas();
    }
}
