package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several prefixes, upcasting, erasure, the journal and tracing in a service that is started by the builder. */
@Tag("slow")
class BuilderFeaturesIT {

    @Event("person.named.v1")
    record NamedV1(String person, String first, String last) {}

    @Event("person.named.v2")
    record NamedV2(String person, String fullName) {}

    @Event(value = "person.named.v3", plainSubject = true)
    record Named(String person, List<String> names) {}

    @Event("person.erased.v1")
    record Erased(String person) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    BuilderFeaturesIT() throws SQLException {}

    @Test
    void several_services_publish_one_prefix_and_one_service_several() throws Exception {
        try (var database = (HikariDataSource) TestDatabase.fresh().pool()) {
            workshop.start(workshop.service()
                    .publishes(Erased.class)
                    .on(Erased.class, (erased, transaction) -> Workshop.store(transaction, erased.person()))
                    .on(Workshop.Job.class, (job, transaction) -> Workshop.store(transaction, job.name())));
            workshop.publish(new Erased("ada"), new Workshop.Job("job"));

            try (var other = Warren.service("other")
                    .database(database)
                    .broker(workshop.vhost.amqpUri().toString())
                    .meterRegistry(new SimpleMeterRegistry())
                    .publishes(Erased.class)
                    .start()) {
                Sql.transact(database, transaction -> {
                    other.publish(transaction, new Erased("bob"));
                    return other;
                });

                await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("ada", "job", "bob"));
            }
        }
    }

    @Test
    void old_versions_reach_the_handlers_of_the_newest() throws Exception {
        workshop.start(workshop.service()
                .publishes(NamedV1.class, NamedV2.class, Named.class)
                .upcast(NamedV1.class, NamedV2.class, it -> new NamedV2(it.person(), it.first() + " " + it.last()))
                .upcast(
                        NamedV2.class,
                        Named.class,
                        it -> new Named(it.person(), List.of(it.fullName().split(" "))))
                .handler(
                        "names",
                        Named.class,
                        it -> it.transactional((named, tx) -> Workshop.store(tx, "" + named.names()))));

        workshop.publish(new NamedV1("1", "a", "b"), new NamedV2("2", "c d"), new Named("3", List.of("e")));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("[a, b]", "[c, d]", "[e]"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_erasure_deletes_the_dead_letters_and_delayed_events_of_its_subject(boolean isPublishedHere)
            throws Exception {
        var service = workshop.service()
                .publishes(Named.class)
                .erasesSubjectOn(Erased.class, Named.class)
                .on(Named.class, (named, transaction) -> {
                    throw new NonRetryableException("rejected");
                });
        Warren warren = workshop.start(
                isPublishedHere
                        ? service.publishes(Erased.class)
                        : service.on(Erased.class, (erased, transaction) -> {})
                                .consumes(
                                        Erased.class,
                                        from -> from.exchange("amq.direct", "erased")
                                                .atLeastOnce()));
        workshop.publish(new Named("ada", List.of("Ada")), new Named("bob", List.of("Bob")));
        workshop.awaitDeadLetters(2);
        warren.transact(
                it -> warren.publishAt(Instant.now().plusSeconds(3_600), it, new Named("ada", List.of("Ada again"))));

        if (isPublishedHere) {
            workshop.publish(new Erased("ada"));
        } else {
            try (var connection = connect()) {
                connection
                        .createChannel()
                        .basicPublish(
                                "amq.direct", "erased", null, "{\"person\":\"ada\"}".getBytes(StandardCharsets.UTF_8));
            }
        }

        await().until(() -> workshop.texts("select id from dead_letter_audit where action = 'ERASED'")
                        .size()
                == 2);
        assertThat(workshop.awaitDeadLetters(1).getFirst().body())
                .asString(StandardCharsets.UTF_8)
                .contains("Bob");
    }

    @Test
    void a_type_leaves_the_journal_even_if_an_earlier_release_kept_it() throws Exception {
        workshop.start(workshop.service().publishes(Erased.class)).close();
        workshop.start(workshop.service()
                .event(Erased.class, "person.erased.v1", event -> event.journal(false))
                .publishes(Erased.class)
                .on(Erased.class, (erased, transaction) -> Workshop.store(transaction, erased.person())));

        workshop.publish(new Erased("ada"));
        await().until(() -> workshop.done().contains("ada"));
        workshop.publish(new Workshop.Job("kept"));

        var first = new CompletableFuture<String>();
        try (var connection = connect()) {
            var channel = connection.createChannel();
            channel.basicQos(10);
            channel.basicConsume(
                    "events.journal",
                    false,
                    Map.of("x-stream-offset", "first"),
                    (tag, message) -> first.complete(message.getProperties().getType()),
                    tag -> {});
            assertThat(first).succeedsWithin(Await.LIMIT).isEqualTo("workshop.job.v1");
        }
    }

    @Test
    void publishing_and_handling_are_spans_of_the_callers_trace() throws Exception {
        var spans = InMemorySpanExporter.create();
        var tracers = SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans));
        try (var telemetry =
                OpenTelemetrySdk.builder().setTracerProvider(tracers.build()).build()) {
            workshop.start(workshop.service().tracing(telemetry).on(Workshop.Job.class, (job, transaction) -> {}));
            Span request = telemetry.getTracer("test").spanBuilder("request").startSpan();

            var scope = request.makeCurrent();
            try (scope) {
                workshop.publish(new Workshop.Job("traced"));
            }

            await().untilAsserted(() -> assertThat(spans.getFinishedSpanItems())
                    .filteredOn(it ->
                            it.getTraceId().equals(request.getSpanContext().getTraceId()))
                    .extracting(SpanData::getKind)
                    .containsExactlyInAnyOrder(SpanKind.PRODUCER, SpanKind.CONSUMER));
        }
    }

    private com.rabbitmq.client.Connection connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(workshop.vhost.amqpUri());
        return factory.newConnection();
    }
}
