package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.spi.FrameworkHooks;
import java.io.IOException;
import java.time.Month;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListenerAnnotationBeanPostProcessor;
import org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** The differential test in tools/spring-versions compares the usual cases with Spring AMQP itself. */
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
        ApplicationJson.apply(setting, service.unwrap(FrameworkHooks.class), beans);
        return service.publishes(Reading.class, to -> to.exchange("readings"));
    }

    private Object read(ApplicationJson setting, String body) {
        var properties =
                new BasicProperties.Builder().contentType("application/json").build();
        var message = new ForeignMessage(
                "readings", "", properties, body.replace('\'', '"').getBytes(UTF_8), false);
        return service(setting).unwrap(FrameworkHooks.class).contract().read(TYPE, message.body(), message);
    }

    record Visit(String guestName, OffsetDateTime at) {}

    private static final String BLANK_VISIT = "{'guestName':'','at':'2026-01-01T00:30:00+02:00'}";
    private static final Visit CONVERTED_VISIT = new Visit(null, OffsetDateTime.parse("2025-12-31T22:30Z"));

    private static BasicProperties.Builder json() {
        return new BasicProperties.Builder().contentType("application/json");
    }

    private static byte[] bytes(String body) {
        return body.replace('\'', '"').getBytes(UTF_8);
    }

    private Object readVisit(String body, boolean isFromWarren) {
        return readVisit(null, new ForeignMessage("visits", "", json().build(), bytes(body), isFromWarren));
    }

    private Object readVisit(ApplicationJson setting, ForeignMessage message) {
        var service = Warren.service("meters").event(Visit.class, "meter.visited.v1");
        ApplicationJson.apply(setting, service.unwrap(FrameworkHooks.class), beans);
        return service.publishes(Visit.class)
                .unwrap(FrameworkHooks.class)
                .contract()
                .read("meter.visited.v1", message.body(), message);
    }

    private static JsonMapper readingMilliseconds() {
        return JsonMapper.builder()
                .disable(DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .build();
    }

    @Test
    void a_message_from_warren_is_read_by_the_converter_only_if_it_is_marked() {
        beans.registerSingleton("converter", new JacksonJsonMessageConverter(readingMilliseconds()));
        var marked = json().headers(MessageBody.Mapper.APPLICATION.headers()).build();

        assertThat(readVisit(null, new ForeignMessage("visits", "", marked, bytes("{'at':86400000}"), true)))
                .isEqualTo(new Visit(null, OffsetDateTime.parse("1970-01-02T00:00:00Z")));
        assertThat(readVisit("{'guestName':'Ada','at':'2020-01-01T10:00:00+02:00'}", true))
                .isEqualTo(new Visit("Ada", OffsetDateTime.parse("2020-01-01T10:00:00+02:00")));
    }

    enum Tariff {
        OFF_PEAK;

        @Override
        public String toString() {
            return "Off peak";
        }
    }

    static class Bill {
        public @Nullable Month month;
        public @Nullable Tariff tariff;
        public UUID trace = UUID.randomUUID();
        private final List<String> lines = new ArrayList<>();

        public List<String> getLines() {
            return lines;
        }
    }

    private Bill readBill(@Nullable ApplicationJson setting, String body, boolean isFromWarren) {
        var service = Warren.service("meters").event(Bill.class, TYPE).publishes(Bill.class);
        ApplicationJson.apply(setting, service.unwrap(FrameworkHooks.class), beans);
        var message = new ForeignMessage("bills", "", json().build(), bytes(body), isFromWarren);
        return (Bill) service.unwrap(FrameworkHooks.class).contract().read(TYPE, message.body(), message);
    }

    @Test
    void an_event_whose_readings_differ_by_chance_is_accepted() {
        beans.registerSingleton("converter", new JacksonJsonMessageConverter());

        assertThat(readBill(null, "{'month':'MAY'}", true).month).isEqualTo(Month.MAY);
    }

    @Test
    void without_a_converter_other_publishers_are_read_as_spring_amqp_writes() {
        Bill ofJackson3 = readBill(null, "{'month':12,'tariff':'Off peak','lines':['gas']}", false);
        Bill ofJackson2 = readBill(null, "{'month':'DECEMBER','tariff':'OFF_PEAK','lines':['gas']}", false);

        assertThat(List.of(ofJackson3, ofJackson2))
                .extracting(it -> it.month, it -> it.tariff, Bill::getLines)
                .containsOnly(tuple(Month.DECEMBER, Tariff.OFF_PEAK, List.of("gas")));
        assertThat(readBill(ApplicationJson.DEFAULT, "{'month':0}", false).month)
                .isEqualTo(Month.JANUARY);
    }

    @Test
    void a_message_from_warren_keeps_the_values_that_the_converter_would_skip() {
        var snake = JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        beans.registerSingleton("converter", new JacksonJsonMessageConverter(snake.build()) {});

        assertThat(readVisit("{'guestName':'Ada'}", true)).isEqualTo(new Visit("Ada", null));
    }

    private void addConfigurer(JsonMapper mapper) {
        var methods = new DefaultMessageHandlerMethodFactory();
        methods.setMessageConverter(new org.springframework.messaging.converter.JacksonJsonMessageConverter(mapper));
        RabbitListenerConfigurer configurer = registrar -> registrar.setMessageHandlerMethodFactory(methods);
        var listeners = new RabbitListenerAnnotationBeanPostProcessor();
        beans.registerSingleton("configurer", configurer);
        beans.registerSingleton("listeners", listeners);
        listeners.setEndpointRegistry(new RabbitListenerEndpointRegistry());
        listeners.setBeanFactory(beans);
        listeners.afterSingletonsInstantiated();
    }

    private static JsonMapper blankAsNull() {
        var module = new SimpleModule().addDeserializer(String.class, new ValueDeserializer<String>() {
            @Override
            public String deserialize(JsonParser parser, DeserializationContext context) {
                return parser.getValueAsString().isBlank() ? null : parser.getValueAsString();
            }
        });
        return JsonMapper.builder().addModule(module).build();
    }

    @Test
    void the_converter_of_a_configurer_decides_unless_warren_wrote_the_message() {
        addConfigurer(blankAsNull());

        assertThat(readVisit(BLANK_VISIT, false)).isEqualTo(CONVERTED_VISIT);
        assertThat(readVisit(BLANK_VISIT, true))
                .isEqualTo(new Visit("", OffsetDateTime.parse("2026-01-01T00:30+02:00")));
    }

    record Batch<T>(List<T> items) {}

    @Test
    void the_converter_of_a_configurer_reads_type_arguments() throws IOException {
        addConfigurer(blankAsNull());
        var codec = new ConverterCodec(
                new BothJacksonsCodec(true), ApplicationConverter.find(beans).orElseThrow(), false);
        var message = new ForeignMessage("visits", "", json().build(), bytes("{'items':[" + BLANK_VISIT + "]}"), false);

        assertThat(codec.read(message, new ParameterizedTypeReference<Batch<Visit>>() {}.getType()))
                .isEqualTo(new Batch<>(List.of(CONVERTED_VISIT)));
    }

    @Test
    void a_field_that_the_converter_of_a_configurer_would_skip_is_kept_or_refused() {
        addConfigurer(JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build());

        assertThat(readVisit("{'guestName':'Ada'}", false)).isEqualTo(new Visit("Ada", null));
        assertThatThrownBy(() -> readVisit("{'guest-name':'Ada'}", false)).hasMessageContaining("guest-name");
    }

    @Test
    void an_app_id_and_an_event_name_do_not_make_a_message_one_of_warren() {
        beans.registerSingleton("converter", new JacksonJsonMessageConverter(blankAsNull()));
        var bare = json().appId("desk").headers(received("a"));
        var ofSpring = json().appId("desk")
                .headers(received(UUID.randomUUID().toString()))
                .contentEncoding("UTF-8")
                .timestamp(new Date(0))
                .deliveryMode(2)
                .priority(0);

        for (var properties : List.of(bare, ofSpring)) {
            assertThat(readVisit(null, PlainMessages.asSent(properties.build(), bytes(BLANK_VISIT))))
                    .isEqualTo(CONVERTED_VISIT);
        }
    }

    private static Map<String, Object> received(String id) {
        return Map.of(
                "warren-source-queue",
                "visits",
                "warren-original-type",
                "meter.visited.v1",
                "warren-original-message-id",
                id);
    }

    @Test
    void a_compressed_or_batched_message_is_refused_with_a_remedy_that_works() {
        beans.registerSingleton("converter", kebab);

        for (var properties : List.of(
                json().contentEncoding("gzip:UTF-8"),
                json().contentEncoding("deflate, UTF-8"),
                json().contentEncoding("zip"),
                json().headers(Map.of("springBatchFormat", "lengthHeader4")))) {
            var message =
                    new ForeignMessage("visits", "", properties.build(), new byte[] {0, 0, 0, 2, '{', '}'}, false);
            for (var setting : Arrays.asList(null, ApplicationJson.DEFAULT)) {
                assertThatThrownBy(() -> readVisit(setting, message))
                        .hasMessageContainingAll("@RabbitListener", "publisher")
                        .hasMessageNotContaining("warren.json");
            }
        }
    }

    @Test
    void the_converter_of_a_listener_configurer_is_used() {
        addConfigurer(readingMilliseconds());

        assertThat(readVisit("{'at':86400000}", false))
                .isEqualTo(new Visit(null, OffsetDateTime.parse("1970-01-02T00:00:00Z")));
    }

    private void addFactory(String name, MessageConverter converter) {
        var factory = new SimpleRabbitListenerContainerFactory();
        factory.setMessageConverter(converter);
        beans.registerSingleton(name, factory);
    }

    @Test
    void several_converters_stop_the_start_unless_that_of_the_default_factory_is_primary() {
        addFactory("other", new SimpleMessageConverter());
        addFactory("rabbitListenerContainerFactory", kebab);
        assertThatThrownBy(service(null)
                        .consumes(Reading.class, from -> from.queue("readings"))
                        .unwrap(FrameworkHooks.class)::checkEventClasses)
                .hasMessageContaining("@Primary");

        var primary = new RootBeanDefinition(MessageConverter.class, () -> kebab);
        primary.setPrimary(true);
        beans.registerBeanDefinition("kebab", primary);
        assertThat(read(null, "{'meter-id':'m','watt-hours':5}")).isEqualTo(new Reading("m", 5));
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
    void publishing_in_another_form_than_the_converter_is_refused_until_a_form_is_chosen() {
        beans.registerSingleton("converter", kebab);

        assertThatThrownBy(() -> write(null)).hasMessageContainingAll("Reading would reach", "warren.json=application");
        assertThat(write(ApplicationJson.DEFAULT)).asString(UTF_8).contains("meterId");
    }

    @Test
    void that_refusal_does_not_advise_a_setting_that_is_already_set() {
        beans.registerSingleton("converter", kebab);
        beans.registerSingleton("mapper", new JsonMapper());

        assertThatThrownBy(() -> write(ApplicationJson.APPLICATION))
                .hasMessageContaining("To keep that form, pass the converter's mapper");
    }

    private byte[] write(@Nullable ApplicationJson setting) {
        var service = service(setting);
        service.unwrap(FrameworkHooks.class).checkEventClasses();
        return service.unwrap(FrameworkHooks.class).contract().write(TYPE, new Reading("m", 5));
    }
}
