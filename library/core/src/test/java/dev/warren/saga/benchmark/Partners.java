package dev.warren.saga.benchmark;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.Trips.*;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The customers, the hotel and the airline. They accept everything and store nothing, so that their cost hides as
 * little as possible of the difference between the sagas.
 */
final class Partners implements AutoCloseable {

    @Event("customer.trip-requested.v1")
    record TripRequested(UUID trip, long cents) {}

    private static final int OPEN_TRIPS = 1_000;

    private final Semaphore room = new Semaphore(OPEN_TRIPS);
    private final EventMessages<Object> messages;
    private final Connection connection;
    private final Channel requests;
    private final Channel replies;

    Partners(Connection connection) throws IOException {
        this.connection = connection;
        var service = Warren.service("partners")
                .publishes(TripRequested.class, RoomReserved.class, FlightBooked.class)
                .consumes(ReserveRoom.class, BookFlight.class, TripBooked.class);
        messages = new EventMessages<>(
                service.unwrap(FrameworkHooks.class).participant(),
                service.unwrap(FrameworkHooks.class).contract());
        requests = connection.createChannel();
        replies = connection.createChannel();
        String queue = replies.queueDeclare().getQueue();
        for (Participant.Binding binding :
                service.unwrap(FrameworkHooks.class).participant().bindings()) {
            replies.queueBind(queue, binding.exchange(), binding.routingKey());
        }
        replies.basicConsume(queue, true, (tag, delivery) -> answer(delivery), tag -> {});
    }

    private void answer(Delivery delivery) throws IOException {
        switch (messages.read(delivery.getProperties(), delivery.getBody()).event()) {
            case ReserveRoom it -> publish(replies, new RoomReserved(it.trip(), "12"));
            case BookFlight it -> publish(replies, new FlightBooked(it.trip()));
            default -> room.release();
        }
    }

    private void publish(Channel channel, Object event) throws IOException {
        var message = messages.write(new PublishedEvent(event, 1, Instant.now()), null, SpanContext.getInvalid());
        channel.basicPublish(message.exchange(), message.routingKey(), message.properties(), message.body());
    }

    /** Requests trips as fast as earlier ones are booked, and blocks until all are. */
    void book(int trips) throws IOException, InterruptedException {
        for (int i = 0; i < trips; i++) {
            awaitRoom(1);
            publish(requests, new TripRequested(UUID.randomUUID(), 100));
        }
        awaitRoom(OPEN_TRIPS);
        room.release(OPEN_TRIPS);
    }

    private void awaitRoom(int trips) throws InterruptedException {
        if (!room.tryAcquire(trips, Await.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError((OPEN_TRIPS - room.availablePermits()) + " trips were not booked");
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
