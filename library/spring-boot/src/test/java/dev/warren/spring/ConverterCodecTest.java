package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.encoding.ForeignMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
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
