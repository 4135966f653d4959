package dev.warren.spring;

import dev.warren.Sagas;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes {@link Sagas} injectable. */
@Configuration(proxyBeanMethods = false)
class SagasConfiguration {

    @Bean
    Sagas warrenSagas(WarrenTemplate template) {
        return Sagas.of(template::warren);
    }
}
