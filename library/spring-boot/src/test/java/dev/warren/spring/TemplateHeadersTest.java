package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.postprocessor.GZipPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class TemplateHeadersTest {
    private static final byte[] BODY = "{\"id\":\"7\"}".getBytes(UTF_8);
    private static final MessagePostProcessor LENGTH = message -> {
        message.getMessageProperties().setHeader("length", message.getBody().length);
        return message;
    };

    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    private final RabbitTemplate template = new RabbitTemplate();

    record Sent(String id) {}

    private Map<String, Object> headers(MessagePostProcessor... processors) {
        template.setBeforePublishPostProcessors(processors);
        beans.registerSingleton("template", template);
        return TemplateHeaders.find(beans).of(new Sent("7"), "orders", "sent", BODY);
    }

    @Test
    void the_converter_and_the_post_processors_add_their_headers() {
        template.setMessageConverter(new JacksonJsonMessageConverter());

        assertThat(headers(LENGTH)).isEqualTo(Map.of("__TypeId__", Sent.class.getName(), "length", BODY.length));
    }

    @Test
    void a_changed_body_is_refused() {
        assertThatThrownBy(() -> headers(new GZipPostProcessor())).hasMessageContaining("changes the body");
    }

    @Test
    void a_changed_property_is_refused() {
        MessagePostProcessor expiring = message -> {
            message.getMessageProperties().setExpiration("1000");
            return message;
        };

        assertThatThrownBy(() -> headers(expiring, LENGTH)).hasMessageContaining("changes the message properties");
    }

    @Test
    void a_failure_stops_the_event_as_it_does_in_the_template() {
        MessagePostProcessor failing = message -> {
            throw new IllegalStateException("no tenant");
        };

        assertThatThrownBy(() -> headers(LENGTH, failing)).hasMessage("no tenant");
    }

    @Test
    void several_templates_are_refused() {
        beans.registerSingleton("other", new RabbitTemplate());

        assertThatThrownBy(() -> headers(LENGTH)).hasMessageContaining("@Primary");
    }
}
