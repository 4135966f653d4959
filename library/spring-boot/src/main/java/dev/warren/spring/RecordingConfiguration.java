package dev.warren.spring;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Provides a template that records events. The importing configuration provides the backend. */
@Configuration(proxyBeanMethods = false)
@Import({DomainEventsConfiguration.class, SagasConfiguration.class})
class RecordingConfiguration {

    @Bean
    WarrenTemplate warrenTemplate(RecordingBackend backend, DomainEvents domainEvents, EarlyCalls earlyCalls) {
        return new WarrenTemplate(backend, domainEvents, earlyCalls);
    }

    @Bean
    WarrenTester warrenTester(RecordingBackend backend) {
        return new WarrenTester(backend);
    }
}
