package dev.warren.spring;

import static dev.warren.spring.DisabledApplication.onH2;
import static dev.warren.spring.DisabledApplication.withoutDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.warren.WarrenBuilder;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Isolated
class StartupTest {

    @EnableAsync
    static class Asynchronous {}

    static class AsyncListener {
        @Async
        @WarrenListener
        public void on(PaymentReceived payment) {}
    }

    @Test
    void an_async_listener_is_refused_if_the_annotation_has_an_effect() {
        var application = withoutDatabase().withBean(AsyncListener.class);

        application.run(context -> assertThat(context).hasNotFailed());
        assertRefused(application.withUserConfiguration(Asynchronous.class), "AsyncListener.on", "concurrency");
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    static class SeparateTransaction {
        @WarrenListener
        public void on(PaymentReceived payment) {}
    }

    static class OwnTransaction {
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @WarrenListener(transactional = false)
        public void on(PaymentReceived payment) {}
    }

    @Test
    void requires_new_is_refused_unless_the_listener_is_not_transactional() {
        assertRefused(onH2().withBean(SeparateTransaction.class), "REQUIRES_NEW", "transactional = false");
        onH2().withBean(OwnTransaction.class).run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @CsvSource({
        "warren.enabled=flase, must be true or false",
        "warren.event-packages=no.such, has no @Event class",
        "warren.json=application, no Jackson ObjectMapper bean",
        "warren.json=mine, warren.json",
        "warren.domain-events=sometimes, warren.domain-events"
    })
    void a_wrong_property_is_refused(String property, String reason) {
        assertRefused(withoutDatabase().withPropertyValues(property), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            invoice         | [invoice.sent.v1]
            invoice,payment | [invoice.sent.v1, payment.received.v1]
            invoice.sent    | [invoice.sent.v1]
            inv             | []
            ''              | []
            """)
    void the_property_lists_the_prefixes_that_are_published(String prefixes, String names) {
        var service = describe(withoutDatabase().withPropertyValues("warren.publishes=" + prefixes));

        assertThat(service.unwrap(FrameworkHooks.class).contract().types().stream()
                        .sorted()
                        .toList())
                .hasToString(names);
    }

    @Test
    void the_applications_jackson_2_mapper_is_used_only_on_request() {
        var application = withoutDatabase()
                .withBean(
                        ObjectMapper.class,
                        () -> new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));

        assertThat(json(application)).asString().contains("ownerName");
        assertThat(json(application.withPropertyValues("warren.json=application")))
                .asString()
                .contains("owner_name");
    }

    private static byte[] json(ApplicationContextRunner application) {
        return describe(application)
                .unwrap(FrameworkHooks.class)
                .contract()
                .write("invoice.sent.v1", new InvoiceSent("Ada"));
    }

    private static WarrenBuilder describe(ApplicationContextRunner application) {
        var service = new AtomicReference<WarrenBuilder>();
        application
                .withBean(WarrenCustomizer.class, () -> service::set)
                .run(context -> assertThat(context).hasNotFailed());
        return service.get();
    }

    private static void assertRefused(ApplicationContextRunner application, String... reasons) {
        application.run(context -> {
            for (String reason : reasons) {
                assertThat(context).getFailure().hasStackTraceContaining(reason);
            }
        });
    }
}
