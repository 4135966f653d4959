package dev.warren.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.edge.beans.ShopContract;
import dev.warren.events.CancellationReason;
import dev.warren.events.Catalogue;
import dev.warren.events.Event;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.PaymentMethod;
import dev.warren.events.UserId;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.joda.money.Money;

/** A broker and a database for one running user-service, and an order-service that places, cancels and listens. */
public final class Infrastructure extends TestInfrastructure {

    static final Participant ORDERS = new Participant(
            "order-service",
            "order",
            Set.of(
                    "user.registered.v1",
                    "user.updated.v1",
                    "user.erased.v1",
                    "user.credit-limit-changed.v1",
                    "user.credit-reserved.v1",
                    "user.credit-refused.v1",
                    "user.credit-released.v1"),
            Set.of(Catalogue.OPEN_ORDERS.name()));

    static final Participant PAYMENTS =
            new Participant("payment-service", "payment", Set.of(), Set.of(Catalogue.OPEN_PAYMENTS.name()));

    private static final TimeBasedEpochGenerator IDS = Generators.timeBasedEpochGenerator();

    private static final DatabaseTemplate MIGRATED =
            DatabaseTemplate.ofService(pool -> new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run());

    private final EventMessages<Object> messages = new EventMessages<>(ORDERS, ShopContract.PERSONAL);
    private final EventMessages<Object> yesterdaysMessages =
            new EventMessages<>(ORDERS, ShopContract.PERSONAL.publishing(List.of("order.placed.v1")));
    private final List<ReceivedEvent> heard = new ArrayList<>();
    private Instant lastSaid = Instant.EPOCH;

    public Infrastructure() {
        this(MIGRATED.copy());
    }

    Infrastructure(TestDatabase database) {
        super(database, Infrastructure::definitions);
    }

    private static String definitions(String vhost) {
        return Definitions.of(
                vhost, List.of(ORDERS, PAYMENTS, UserService.DESCRIPTION.participant()), ORDERS.consumes(), Set.of());
    }

    public static OrderId newOrder() {
        return new OrderId(IDS.generate());
    }

    /** Each call is a message of its own, as after an operator's resend. */
    public void place(OrderId order, UserId user, Money total) {
        publish(placed(order, user, total), 1);
    }

    /** As an order-service says it that is not upgraded, or not switched over yet. */
    public Message placedInVersion1(OrderId order, UserId user, Money total) {
        var said = new PublishedEvent(placed(order, user, total), 1, nextMillisecond());
        return yesterdaysMessages.write(said, null, SpanContext.getInvalid());
    }

    private static OrderEvent.OrderPlaced placed(OrderId order, UserId user, Money total) {
        var items = List.of(new OrderItem("tea", 1, total));
        return new OrderEvent.OrderPlaced(order, user, items, total, PaymentMethod.card("pm_card_visa"), "DE");
    }

    public void cancel(OrderId order, UserId user, Money total) {
        publish(new OrderEvent.OrderCancelled(order, user, total, CancellationReason.BY_CUSTOMER), 2);
    }

    public void confirm(OrderId order, UserId user, Money total) {
        publish(new OrderEvent.OrderConfirmed(order, user, total), 3);
    }

    private void publish(Event event, long sequence) {
        var said = new PublishedEvent(event, sequence, nextMillisecond());
        publish(messages.write(said, null, SpanContext.getInvalid()));
    }

    public void publish(Message message) {
        publish(message.exchange(), message.properties(), message.body());
    }

    /** Messages of the same millisecond would be the same message. */
    private Instant nextMillisecond() {
        var now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        lastSaid = now.isAfter(lastSaid) ? now : lastSaid.plusMillis(1);
        return lastSaid;
    }

    /** What was said about an order or a user so far, in the order of its sequence: the wire promises none. */
    public List<ReceivedEvent> eventsAbout(UUID subject) {
        take(ORDERS.queue()).forEach(it -> heard.add(messages.read(it.getProps(), it.getBody())));
        return heard.stream()
                .filter(it -> ((Event) it.event()).subject().equals(subject))
                .sorted(Comparator.comparing(it -> it.sequence()))
                .toList();
    }

    /** Waits until this was said about an order or a user, and nothing else: types with their sequences. */
    public void awaitEvents(UUID subject, String... events) {
        await().untilAsserted(() -> assertThat(
                        eventsAbout(subject).stream().map(heard -> heard.type() + " " + heard.sequence()))
                .containsExactly(events));
    }
}
