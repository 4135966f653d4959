package dev.warren.spring;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Publishes Spring's application events, whether Warren is running or recording. */
@Configuration(proxyBeanMethods = false)
class DomainEventsConfiguration {

    static final String BEAN = "warrenDomainEvents";

    @Bean
    static EarlyCalls warrenEarlyCalls(ConfigurableListableBeanFactory beans) {
        return new EarlyCalls(beans);
    }

    @Bean(BEAN)
    DomainEvents warrenDomainEvents(
            ConfigurableApplicationContext context, Environment environment, EarlyCalls earlyCalls) {
        var mode = Binder.get(environment).bind("warren.domain-events", DomainEvents.Mode.class);
        return new DomainEvents(context, mode.orElse(null), earlyCalls);
    }
}
