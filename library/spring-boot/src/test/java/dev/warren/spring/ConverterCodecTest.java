package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.encoding.ForeignMessage;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListenerAnnotationBeanPostProcessor;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** The differential test in tools/spring-versions compares the usual cases with Spring AMQP itself. */
@ExtendWith(OutputCaptureExtension.class)
class ConverterCodecTest {
    private static final String TYPE = "meter.read.v1";

    record Reading(String meterId, long wattHours) {}

    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    private final MessageConverter kebab = new JacksonJsonMessageConverter(JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build());

    private WarrenBuilder service(ApplicationJson setting) {
        var service = Warren.service("meters").event(Reading.class, TYPE);
        ApplicationJson.apply(setting, service, beans);
        return service.publishes(Reading.class, to -> to.exchange("readings"));
    }

    private Object read(ApplicationJson setting, String body) {
        var properties =
                new BasicProperties.Builder().contentType("application/json").build();
        var message = new ForeignMessage(
                "readings", "", properties, body.replace('\'', '"').getBytes(UTF_8), false);
        return ((ForeignMessage.Reader) service(setting).contract().read()).read(TYPE, message);
    }

    record Visit(String guestName, OffsetDateTime at) {}

    private Object readVisit(String body, boolean isFromWarren) {
        var service = Warren.service("meters").event(Visit.class, "meter.visited.v1");
        ApplicationJson.apply(null, service, beans);
        var properties =
                new BasicProperties.Builder().contentType("application/json").build();
        var message = new ForeignMessage(
                "visits", "", properties, body.replace('\'', '"').getBytes(UTF_8), isFromWarren);
        return ((ForeignMessage.Reader)
                        service.publishes(Visit.class).contract().read())
                .read("meter.visited.v1", message);
    }

    private static JsonMapper readingMilliseconds() {
        return JsonMapper.builder()
                .disable(DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .build();
    }

    @Test
    void a_message_that_may_be_from_warren_is_refused_if_the_converter_reads_another_value() {
        beans.registerSingleton("converter", new JacksonJsonMessageConverter(readingMilliseconds()));

        assertThatThrownBy(() -> readVisit("{'at':86400000}", true))
                .hasMessageContainingAll("different values", "json(");
        assertThat(readVisit("{'guestName':'Ada','at':'2020-01-01T10:00:00+02:00'}", true))
                .isEqualTo(new Visit("Ada", OffsetDateTime.parse("2020-01-01T10:00:00+02:00")));
    }

    @Test
    void a_message_from_warren_keeps_the_values_that_the_converter_would_skip() {
        var snake = JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        beans.registerSingleton("converter", new JacksonJsonMessageConverter(snake.build()) {});

        assertThat(readVisit("{'guestName':'Ada'}", true)).isEqualTo(new Visit("Ada", null));
    }

    @Test
    void the_converter_of_a_listener_configurer_is_used() {
        var methods = new DefaultMessageHandlerMethodFactory();
        methods.setMessageConverter(
                new org.springframework.messaging.converter.JacksonJsonMessageConverter(readingMilliseconds()));
        RabbitListenerConfigurer configurer = registrar -> registrar.setMessageHandlerMethodFactory(methods);
        var listeners = new RabbitListenerAnnotationBeanPostProcessor();
        beans.registerSingleton("configurer", configurer);
        beans.registerSingleton("listeners", listeners);
        listeners.setEndpointRegistry(new RabbitListenerEndpointRegistry());
        listeners.setBeanFactory(beans);
        listeners.afterSingletonsInstantiated();

        assertThat(readVisit("{'at':86400000}", false))
                .isEqualTo(new Visit(null, OffsetDateTime.parse("1970-01-02T00:00:00Z")));
    }

    private void addFactory(String name, MessageConverter converter) {
        var factory = new SimpleRabbitListenerContainerFactory();
        factory.setMessageConverter(converter);
        beans.registerSingleton(name, factory);
    }

    @Test
    void the_default_factory_decides_and_other_converters_are_reported(CapturedOutput log) {
        addFactory("other", new SimpleMessageConverter());
        addFactory("rabbitListenerContainerFactory", kebab);

        assertThat(read(null, "{'meter-id':'m','watt-hours':5}")).isEqualTo(new Reading("m", 5));
        assertThat(log).contains("2 message converters", "the queue readings");
    }

    @Test
    void what_only_warrens_mapper_can_read_stays_readable() {
        beans.registerSingleton("converter", kebab);
        assertThat(read(null, "{'meterId':'m','wattHours':5}")).isEqualTo(new Reading("m", 5));

        beans.destroySingleton("converter");
        beans.registerSingleton("converter", new SimpleMessageConverter());
        assertThat(read(null, "{'meterId':'m','wattHours':5}")).isEqualTo(new Reading("m", 5));
    }

    @Test
    void a_value_that_the_converter_would_lose_is_refused() {
        beans.registerSingleton("converter", kebab);

        assertThatThrownBy(() -> read(null, "{'meter_id':'m','watt-hours':5}"))
                .hasMessageContainingAll("\"meter_id\"", "\"meter-id\"");
    }

    @Test
    void a_message_that_the_converter_rejects_is_refused_unless_the_converter_is_turned_off() {
        beans.registerSingleton("converter", new SimpleMessageConverter() {
            @Override
            public Object fromMessage(Message message) {
                throw new IllegalArgumentException("no signature");
            }
        });

        assertThatThrownBy(() -> read(null, "{}")).hasMessageContainingAll("no signature", "warren.json=default");
        assertThat(read(ApplicationJson.DEFAULT, "{}")).isEqualTo(new Reading(null, 0));
    }

    @Test
    void publishing_in_another_form_than_the_converter_is_reported(CapturedOutput log) {
        beans.registerSingleton("converter", kebab);
        var service = service(null);
        service.checkEventClasses();

        byte[] json = service.contract().write().apply(TYPE, new Reading("m", 5));

        assertThat(json).asString(UTF_8).contains("meterId");
        assertThat(log).contains("Reading is sent to an existing exchange", "warren.json=application");
    }
}
