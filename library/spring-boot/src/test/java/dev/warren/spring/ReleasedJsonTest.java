package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenBuilder;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.spi.FrameworkHooks;
import java.time.Duration;
import java.time.Month;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import tools.jackson.databind.json.JsonMapper;

/** The expected JSON was recorded from the releases of formats 8 and 10. */
@Isolated
class ReleasedJsonTest {
    private static final String TYPE = "garage.booked.v1";

    record Booked(Date from, Duration stay, Month month, List<String> extras, String note) {}

    static class Washed {
        public String car = "A-7";
    }

    private static Booked booked(Month month) {
        return new Booked(new Date(1803896130123L), Duration.ofSeconds(90), month, List.of(), "");
    }

    private static WarrenBuilder describe(ApplicationContextRunner application) {
        var described = new AtomicReference<WarrenBuilder>();
        WarrenCustomizer garage = service -> described.set(service.event(Booked.class, TYPE)
                .event(Washed.class, "garage.washed.v1")
                .publishes(Booked.class, to -> to.exchange("garage"))
                .publishes(Washed.class, to -> to.exchange("garage"))
                .consumes(Booked.class, from -> from.queue("bookings")));
        application
                .withBean(WarrenCustomizer.class, () -> garage)
                .run(context -> assertThat(context).hasNotFailed());
        return described.get();
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }

    private static Object read(WarrenBuilder service, String json, boolean isFromWarren) {
        var properties =
                new BasicProperties.Builder().contentType("application/json").build();
        var message = new ForeignMessage("bookings", "", properties, bytes(json), isFromWarren);
        return service.unwrap(FrameworkHooks.class).contract().read(TYPE, message.body(), message);
    }

    @ParameterizedTest
    @CsvSource({"warren.json=format-8, APRIL, false", "warren.enabled=false, MARCH, true"})
    void each_format_keeps_its_messages(String property, Month third, boolean usesTypeIds) {
        var service = describe(withoutDatabase().withPropertyValues(property));
        var writer = service.unwrap(FrameworkHooks.class).contract();

        assertThat(writer.body(TYPE, booked(Month.MARCH)).json())
                .isEqualTo(
                        bytes(
                                "{'from':'2027-03-01T10:15:30.123+00:00','stay':90.000000000,'month':'MARCH','extras':[],'note':''}"));
        assertThat(writer.body(TYPE, new Washed()).json()).isEqualTo(bytes("{'car':'A-7'}"));
        assertThat(read(service, "{'from':1803896130123,'stay':90.000000000,'month':3,'extras':[],'note':''}", false))
                .isEqualTo(booked(third));
        assertThat(writer.frameworkHeaders() instanceof TemplateHeaders).isEqualTo(usesTypeIds);
        assertThat(service.unwrap(FrameworkHooks.class)
                        .participant()
                        .routes()
                        .sources()
                        .getFirst()
                        .selector()
                        .otherTypes()
                        .contains("invoice.sent.v1"))
                .isEqualTo(usesTypeIds);
    }

    interface Renamed {
        @JsonProperty("remark")
        String note();
    }

    @Test
    void format_8_reads_an_unmarked_message_of_a_publishers_own_mapper_with_the_converter() {
        var mapper = JsonMapper.builder().addMixIn(Booked.class, Renamed.class).build();
        var service = describe(withoutDatabase()
                .withPropertyValues("warren.json=format-8")
                .withBean(MessageConverter.class, () -> new JacksonJsonMessageConverter(mapper)));

        assertThat(read(service, "{'remark':'late'}", true)).isEqualTo(new Booked(null, null, null, null, "late"));
    }

    static class Hidden {
        String car = "A-7";
    }

    @Test
    void a_class_that_jackson_3_would_send_empty_stops_the_start() {
        WarrenCustomizer hidden = service -> service.event(Hidden.class, TYPE).publishes(Hidden.class);

        withoutDatabase()
                .withPropertyValues("warren.json=application")
                .withBean(JsonMapper.class, () -> new JsonMapper())
                .withBean(WarrenCustomizer.class, () -> hidden)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("Hidden would be sent as {}"));
    }
}
