package dev.warren.conformance;

import static dev.warren.conformance.Feature.ALIAS;
import static dev.warren.conformance.Feature.DELAYED;
import static dev.warren.conformance.Feature.DESTINATION;
import static dev.warren.conformance.Feature.RECURRING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MILLIS;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.Warren;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.local.Await;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Publishes parcels in the way that the features prescribe. */
record ParcelWorkload(FeatureSet features, ParcelSystem system, Operator operator) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static Parcel parcel(UUID person, int number) {
        return new Parcel(UUID.randomUUID(), person, number, "new");
    }

    /** Returns when the broker has all of them. */
    void publish(List<Parcel> parcels) throws Exception {
        if (features.has(RECURRING)) {
            schedule(parcels);
        } else if (features.hasAny(Decisions.PLAIN_JSON) && !features.has(DESTINATION)) {
            sendAsAnotherTeam(parcels);
        } else {
            Instant due = Instant.now().plusSeconds(1);
            for (Parcel parcel : parcels) {
                // Each instance publishes some, so that the order must hold across instances.
                Warren warren = parcel.number() == 0 ? system.publishers.first() : system.publishers.last();
                if (features.has(DELAYED)) {
                    publishAt(due, warren, parcel);
                } else {
                    publish(warren, system.service.event(parcel));
                }
            }
        }
        operator.await(system::unsent);
    }

    void publish(Warren warren, Object event) throws SQLException {
        warren.transact(transaction -> {
            warren.publish(transaction, event);
            return true;
        });
    }

    UUID publishAt(Instant due, Warren warren, Parcel parcel) throws SQLException {
        return warren.transact(it -> warren.publishAt(due, it, system.service.event(parcel)));
    }

    /** Starts a release in which each parcel is a recurring event, with one occurrence soon and the next in a month. */
    private void schedule(List<Parcel> parcels) throws Exception {
        // A schedule that is created before the start could be over when Warren first asks it.
        var first = new AtomicReference<Instant>();
        UnaryOperator<Instant> next = now -> {
            first.compareAndSet(null, now.plusSeconds(3).truncatedTo(MILLIS));
            return now.isBefore(first.get())
                    ? first.get()
                    : first.get().plus(30 * (1 + DAYS.between(first.get(), now) / 30), DAYS);
        };
        system.publishers.start(service -> {
            parcels.forEach(it -> service.recurring(it.id().toString(), next, time -> system.service.event(it)));
            return service;
        });
        operator.await(
                "the next occurrences are stored", () -> system.dueLater().size() >= parcels.size());
        system.service.observations.note(RECURRING);
    }

    private void sendAsAnotherTeam(List<Parcel> parcels) throws Exception {
        for (Parcel parcel : parcels) {
            BasicProperties properties = plain(parcel.id(), system.service.typeId());
            String body = JSON.writeValueAsString(parcel);
            if (parcel.number() == 0 && takesCloudEvents()) {
                properties = new BasicProperties.Builder()
                        .deliveryMode(2)
                        .contentType("application/cloudevents+json")
                        .build();
                body = "{\"specversion\":\"1.0\",\"data\":%s,\"id\":\"%s\",\"source\":\"/acme\",\"type\":\"%s\"}"
                        .formatted(body, parcel.id(), Parcels.ALIAS);
            }
            system.broker.channel.basicPublish(Parcels.EXISTING_EXCHANGE, "", properties, body.getBytes(UTF_8));
        }
        system.broker.channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
    }

    /** Sends one plain message as another team. The exchange {@code ""} routes it to the queue with the key's name. */
    void sendPlain(String exchange, String routingKey, UUID messageId, String type, Object body) throws Exception {
        system.broker.channel.basicPublish(exchange, routingKey, plain(messageId, type), JSON.writeValueAsBytes(body));
        system.broker.channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
    }

    private static BasicProperties plain(UUID messageId, String type) {
        return new BasicProperties.Builder()
                .deliveryMode(2)
                .messageId(messageId.toString())
                .headers(Map.of("__TypeId__", type))
                .build();
    }

    /** A source reads each message as plain JSON. */
    private boolean takesCloudEvents() {
        return features.has(ALIAS) && !features.hasAny(Decisions.SOURCES);
    }
}
