package dev.warren.spring.clinic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.clinic.Clinic.Owner;
import dev.warren.spring.clinic.Clinic.Reception;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.Refunded;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.support.TransactionOperations;

/** The clinic on a real broker and database. It knows the database only from the bean that @ServiceConnection creates. */
@WithBrokerAndDatabase
@Tag("slow")
class ClinicIT {

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();

    static class Accounts {

        final List<Object> received = new CopyOnWriteArrayList<>();

        @WarrenListener
        void on(InvoiceSent invoice) {
            received.add(invoice);
        }

        @WarrenListener
        void on(Refunded refund) {
            received.add(refund);
        }
    }

    @Test
    void domain_events_reach_their_listeners_in_the_applications_json(TestDatabase database, TestVhost vhost)
            throws Exception {
        try (var clinic = start(database, vhost)) {
            var rabbit = clinic.getBean(RabbitTemplate.class);
            rabbit.execute(channel -> {
                channel.queueDeclare("audit", true, false, false, null);
                return channel.queueBind("audit", "owner.events", "#");
            });
            var transactions = clinic.getBean(TransactionOperations.class);
            transactions.executeWithoutResult(status -> {
                clinic.getBean(Owners.class).save(Owner.register("rolled back"));
                status.setRollbackOnly();
            });
            clinic.getBean(Owners.class).save(Owner.register("Ada"));
            clinic.getBean(Clinic.Visits.class).book();
            transactions.executeWithoutResult(status -> clinic.publishEvent(new Refunded("Grace")));
            awaitIdle(clinic);

            assertThat(clinic.getBean(Reception.class).welcomed).containsExactly("Ada");
            assertThat(clinic.getBean(Accounts.class).received)
                    .containsExactlyInAnyOrder(new InvoiceSent("Ada"), new Refunded("Grace"));
            assertThat(new String(rabbit.receive("audit").getBody(), UTF_8)).isEqualTo("{\"owner_name\":\"Ada\"}");
            await().until(() -> !spans.getFinishedSpanItems().isEmpty());
        }
    }

    @Test
    void a_paused_context_consumes_nothing_until_it_is_restarted(TestDatabase database, TestVhost vhost)
            throws Exception {
        try (var cached = start(database, vhost)) {
            cached.pause();
            try (var current = start(database, vhost)) {
                for (int i = 0; i < 10; i++) {
                    current.getBean(Owners.class).save(Owner.register("owner " + i));
                }
                awaitIdle(current);
                assertThat(current.getBean(Reception.class).welcomed).hasSize(10);
            }

            cached.restart();
            cached.getBean(Owners.class).save(Owner.register("Ada"));
            awaitIdle(cached);

            assertThat(cached.getBean(Reception.class).welcomed).containsExactly("Ada");
            var consuming = cached.getBean(MeterRegistry.class).get("warren.consuming");
            assertThat(consuming.gauge().value()).isEqualTo(1);
        }
    }

    private static void awaitIdle(ConfigurableApplicationContext clinic) throws InterruptedException {
        clinic.getBean(WarrenTemplate.class).warren().awaitIdle(Await.LIMIT);
    }

    private ConfigurableApplicationContext start(TestDatabase database, TestVhost vhost) throws InterruptedException {
        var tracer = SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans));
        var telemetry = OpenTelemetrySdk.builder().setTracerProvider(tracer.build());
        WarrenCustomizer refunds =
                service -> service.event(Refunded.class, "refund.paid.v1").publishes(Refunded.class);
        var clinic = new SpringApplicationBuilder(Clinic.class)
                .web(WebApplicationType.NONE)
                .initializers((GenericApplicationContext context) -> {
                    context.registerBean(JdbcConnectionDetails.class, () -> new Database(database));
                    context.registerBean(OpenTelemetry.class, telemetry::build);
                    context.registerBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry());
                    context.registerBean(WarrenCustomizer.class, () -> refunds);
                    context.registerBean(Accounts.class);
                })
                .properties(
                        "spring.application.name=clinic",
                        "spring.rabbitmq.addresses=" + vhost.amqpUri(),
                        "spring.jpa.hibernate.ddl-auto=update",
                        "spring.jackson.property-naming-strategy=SNAKE_CASE",
                        "warren.json=application",
                        "warren.event-packages=dev.warren.spring.contracts",
                        "warren.publishes=owner,visit,invoice")
                .run();
        clinic.getBean(WarrenTemplate.class).warren().awaitBroker(Await.LIMIT);
        return clinic;
    }

    private record Database(TestDatabase database) implements JdbcConnectionDetails {

        @Override
        public String getJdbcUrl() {
            return database.jdbcUrl();
        }

        @Override
        public String getUsername() {
            return database.owner();
        }

        @Override
        public String getPassword() {
            return database.password();
        }
    }
}
