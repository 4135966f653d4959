package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.internal.amqp.Headers;
import dev.warren.local.Await;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An event inherits the {@code correlationid} of the event that caused it. */
class CorrelationIT {

    private static final String ORDER = "019df200-5000-73c0-a4ea-6bb657efb7f0";

    @Event("workshop.polish.v1")
    record Polish(String name) {}

    @Event("workshop.polished.v1")
    record Polished(String name) {}

    @Event("workshop.finished.v1")
    record Finished(String name) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    @AutoClose("abort")
    private final Connection connection;

    private final Channel channel;
    private final String copies;
    private Warren warren;

    CorrelationIT() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(workshop.vhost.amqpUri());
        connection = factory.newConnection();
        channel = connection.createChannel();
        channel.confirmSelect();
        copies = channel.queueDeclare().getQueue();
    }

    private void start(WarrenBuilder service) throws Exception {
        warren = workshop.start(service);
        channel.queueBind(copies, "workshop.events", "#");
    }

    private List<BasicProperties> causedBy(BasicProperties.Builder job, String body) throws Exception {
        channel.basicPublish("workshop.events", "workshop.job.v1", job.build(), body.getBytes(UTF_8));
        channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        warren.awaitIdle(Await.LIMIT);
        var caused = new ArrayList<BasicProperties>();
        for (GetResponse it = channel.basicGet(copies, true); it != null; it = channel.basicGet(copies, true)) {
            if ("workshop".equals(it.getProps().getAppId())) {
                caused.add(it.getProps());
            }
        }
        return caused;
    }

    /** The property {@code correlation_id} names a request, so it must never be inherited. */
    private List<BasicProperties> causedByJobWith(Map<String, String> more) throws Exception {
        var headers = new HashMap<String, Object>(more);
        Map.of(
                        "specversion",
                        "1.0",
                        "id",
                        UUID.randomUUID(),
                        "source",
                        "/dock",
                        "type",
                        "workshop.job.v1",
                        "sequence",
                        1)
                .forEach((name, value) -> headers.put("cloudEvents:" + name, value.toString()));
        var job = new BasicProperties.Builder().contentType("application/json").correlationId("a request");
        return causedBy(job.headers(headers), "{\"name\":\"chair\"}");
    }

    private static String correlation(BasicProperties event) {
        return Headers.text(event, "cloudEvents:correlationid");
    }

    @Test
    void each_way_to_publish_in_a_handler_keeps_it_in_whichever_mode_it_arrives() throws Exception {
        start(workshop.service().on(Job.class, (job, transaction) -> {
            transaction.publish(new Note("now"));
            transaction.publishAt(Instant.now().minusSeconds(1), new Note("scheduled"));
            warren.publish(transaction.connection(), new Step("ordered", 1));
        }));
        String structured = """
                {"specversion":"1.0","id":"%s","source":"/dock","type":"workshop.job.v1","sequence":"1",
                 "correlationid":"%s","data":{"name":"chair"}}""".formatted(UUID.randomUUID(), ORDER);

        for (var caused : List.of(
                causedByJobWith(Map.of("cloudEvents:correlationid", ORDER)),
                causedByJobWith(Map.of("cloudEvents_correlationid", ORDER)),
                causedBy(new BasicProperties.Builder().contentType("application/cloudevents+json"), structured))) {
            assertThat(caused).extracting(CorrelationIT::correlation).containsExactly(ORDER, ORDER, ORDER);
        }
        for (var caused : List.of(
                causedByJobWith(Map.of()), causedByJobWith(Map.of("cloudEvents:correlationid", "x".repeat(256))))) {
            assertThat(caused).extracting(CorrelationIT::correlation).containsExactly(null, null, null);
        }
    }

    @Test
    void a_saga_keeps_it_but_its_commands_get_no_correlation_id_for_a_client_to_copy() throws Exception {
        var saga = SagaDefinition.of("polishing", Job.class, Job::name)
                .startsOn(Job.class, it -> it)
                .step(
                        "polish",
                        s -> s.publish(Polish.class, it -> new Polish(it.name()))
                                .completesOn(Polished.class)
                                .timeout(Duration.ofHours(1)))
                .onSuccess(Finished.class, it -> new Finished(it.name()));
        start(workshop.service()
                .saga(saga)
                .publishes(Polished.class)
                .on(Polish.class, (it, transaction) -> transaction.publish(new Polished(it.name()))));

        assertThat(causedByJobWith(Map.of("cloudEvents:correlationid", ORDER)))
                .allSatisfy(it -> assertThat(correlation(it)).isEqualTo(ORDER))
                .allSatisfy(it -> assertThat(it.getCorrelationId()).isNull())
                .extracting(BasicProperties::getType)
                .containsExactly("workshop.polish.v1", "workshop.polished.v1", "workshop.finished.v1");
    }
}
