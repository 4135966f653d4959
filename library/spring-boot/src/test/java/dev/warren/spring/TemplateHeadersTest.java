package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.postprocessor.GZipPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Isolated
@ExtendWith(OutputCaptureExtension.class)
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
        return new TemplateHeaders(beans).of(new Sent("7"), "orders", "sent", BODY);
    }

    @Test
    void the_converter_and_the_post_processors_add_their_headers(CapturedOutput log) {
        template.setMessageConverter(new JacksonJsonMessageConverter());

        assertThat(headers(LENGTH)).isEqualTo(Map.of("__TypeId__", Sent.class.getName(), "length", BODY.length));
        assertThat(log).isEmpty();
    }

    @Test
    void a_changed_body_is_reported_and_its_headers_are_left_out(CapturedOutput log) {
        assertThat(headers(LENGTH, message -> new GZipPostProcessor().postProcessMessage(message)))
                .containsOnlyKeys("length");
        assertThat(log).contains("without the change that a post-processor makes to its body");
    }

    @Test
    void a_property_is_reported(CapturedOutput log) {
        MessagePostProcessor expiring = message -> {
            message.getMessageProperties().setExpiration("1000");
            return message;
        };

        assertThat(headers(expiring, LENGTH)).containsOnlyKeys("length");
        assertThat(log).contains("without the message properties");
    }

    @Test
    void a_failure_is_reported_and_does_not_stop_the_event(CapturedOutput log) {
        MessagePostProcessor failing = message -> {
            throw new IllegalStateException("no tenant");
        };

        assertThat(headers(LENGTH, failing)).containsOnlyKeys("length");
        assertThat(log).contains("no tenant");
    }

    @Test
    void several_templates_are_reported(CapturedOutput log) {
        beans.registerSingleton("other", new RabbitTemplate());

        assertThat(headers(LENGTH)).isEmpty();
        assertThat(log).contains("@Primary");
    }
}
