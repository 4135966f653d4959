package dev.warren.notifications;

import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.edge.beans.ShopContract;
import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.CancellationReason;
import dev.warren.events.Catalogue;
import dev.warren.events.Event;
import dev.warren.events.NotificationEvent;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.fixtures.MailSink;
import dev.warren.fixtures.ReceivedMail;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.support.Participant;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.requests.RequestException;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A broker, a database and a mail server for one running notification-service, those it hears, and somebody who hears it. */
public final class Infrastructure extends TestInfrastructure {

    private static final Participant USERS = FakeUserService.PARTICIPANT;
    private static final Participant ORDERS = new Participant("order-service", "order", Set.of());
    private static final Participant PAYMENTS = new Participant("payment-service", "payment", Set.of());
    private static final Participant WITNESS =
            new Participant("witness-service", "witness", Set.of("notification.sent.v1", "notification.failed.v1"));

    private static final TimeBasedEpochGenerator IDS = Generators.timeBasedEpochGenerator();

    private static final DatabaseTemplate MIGRATED =
            DatabaseTemplate.ofService(pool -> new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run());

    private final List<NotificationEvent> heard = new ArrayList<>();
    private final Map<UserId, UserLookup.Found> users = new ConcurrentHashMap<>();
    private final Map<AddressLookup, Address> addresses = new ConcurrentHashMap<>();
    private final FakeUserService userService =
            new FakeUserService(super.properties()::get, this::lookUp, this::lookUpAddress);
    private volatile @Nullable RequestException lookupFailure;
    private volatile @Nullable RequestException addressFailure;
    private MailSink sink = MailSink.start();

    public Infrastructure() {
        super(MIGRATED.copy(), Infrastructure::definitions);
    }

    private static String definitions(String vhost) {
        return Definitions.of(
                vhost,
                List.of(USERS, ORDERS, PAYMENTS, WITNESS, NotificationService.DESCRIPTION.participant()),
                WITNESS.consumes(),
                Set.of());
    }

    @Override
    public Map<String, String> properties() {
        var properties = super.properties();
        properties.put("notifications.smtp.port", String.valueOf(sink.smtpPort()));
        properties.put("notifications.address-deadline", "1h");
        return properties;
    }

    public static OrderId newOrder() {
        return new OrderId(IDS.generate());
    }

    public static UserId newUser() {
        return new UserId(IDS.generate());
    }

    private UserLookup.Found lookUp(UserLookup request) {
        RequestException failure = lookupFailure;
        if (failure != null) {
            throw failure;
        }
        return Optional.ofNullable(users.get(request.userId()))
                .orElseThrow(() -> FakeUserService.notFound(request.userId()));
    }

    private AddressLookup.Found lookUpAddress(AddressLookup request) {
        RequestException failure = addressFailure;
        if (failure != null) {
            throw failure;
        }
        return new AddressLookup.Found(addresses.get(request));
    }

    /** Returns the ID of the address. */
    public UUID store(UserId user, Address address) {
        UUID id = UUID.randomUUID();
        addresses.put(new AddressLookup(user, id), address);
        return id;
    }

    /** Like {@link #failLookups}, only for delivery addresses. */
    public void failAddressLookups(@Nullable RequestException failure) {
        addressFailure = failure;
    }

    /** Makes user-service reply with a failure, or with null as usual again. */
    public void failLookups(@Nullable RequestException failure) {
        lookupFailure = failure;
    }

    /** Does something while no lookup reaches user-service. */
    public void withoutUserService(Runnable meanwhile) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost().amqpUri());
        try (var connection = factory.newConnection("the test");
                var channel = connection.createChannel()) {
            channel.queueUnbind(USERS.requestQueue(), Definitions.REQUESTS, Catalogue.USER_LOOKUP.name());
            try {
                meanwhile.run();
            } finally {
                channel.queueBind(USERS.requestQueue(), Definitions.REQUESTS, Catalogue.USER_LOOKUP.name());
            }
        }
    }

    /** Changes a user without an event, as notification-service experiences it after a restore. */
    public void changeUnnoticed(UserId user, String name, String email) {
        users.put(user, FakeUserService.found(user, name, email));
    }

    public void eraseUnnoticed(UserId user) {
        users.remove(user);
    }

    public void erase(UserId user) {
        eraseUnnoticed(user);
        publish(messageOf(new UserEvent.UserErased(user), 2));
    }

    public void register(UserId user, String name) {
        changeUnnoticed(user, name, addressOf(user));
        publish(messageOf(new UserEvent.UserRegistered(user, name, addressOf(user)), 1));
    }

    public void confirm(OrderId order, UserId user) {
        publish(confirmation(order, user));
    }

    public void cancel(OrderId order, UserId user, CancellationReason reason) {
        publish(messageOf(new OrderEvent.OrderCancelled(order, user, Fixtures.TOTAL, reason), 4));
    }

    public void refuse(OrderId order, UserId user, String code) {
        var event = new OrderEvent.OrderCancelled(order, user, Fixtures.TOTAL, CancellationReason.BY_CUSTOMER, true);
        publish(messageOf(event, 3).withHeaders(Map.of("order-refusal-code", code)));
    }

    public void publish(Event event, long sequence) {
        publish(messageOf(event, sequence));
    }

    public Message confirmation(OrderId order, UserId user) {
        return messageOf(new OrderEvent.OrderConfirmed(order, user, Fixtures.TOTAL), 3);
    }

    private static Message messageOf(Event event, long sequence) {
        var speaker = event instanceof UserEvent ? USERS : event instanceof PaymentStep ? PAYMENTS : ORDERS;
        var said = new PublishedEvent(event, sequence, Instant.now().truncatedTo(ChronoUnit.MILLIS));
        return new EventMessages<>(speaker, ShopContract.PERSONAL).write(said, null, SpanContext.getInvalid());
    }

    public void publish(Message message) {
        publish(message.exchange(), message.properties(), message.body());
    }

    /** What was said of an order so far, in the order in which it was heard. */
    public Stream<NotificationEvent> eventsAbout(OrderId order) {
        var messages = new EventMessages<>(WITNESS, ShopContract.PERSONAL);
        for (var next : take(WITNESS.queue())) {
            heard.add((NotificationEvent)
                    messages.read(next.getProps(), next.getBody()).event());
        }
        return heard.stream().filter(it -> it.orderId().equals(order));
    }

    /** Waits until as much was said of an order. */
    public List<NotificationEvent> awaitEvents(OrderId order, int count) {
        await().until(() -> eventsAbout(order).count() >= count);
        return eventsAbout(order).toList();
    }

    public static String addressOf(UserId user) {
        return user + "@example.org";
    }

    /** The mails that a user has got, newest first. */
    public List<ReceivedMail> mailsTo(UserId user) {
        return sink.newest(MailSink.CAPACITY).stream()
                .filter(mail -> mail.to().contains(addressOf(user)))
                .toList();
    }

    /** Closes the mail server, does something, and opens it again, empty. */
    public void withoutMailServer(Runnable meanwhile) {
        int smtp = sink.smtpPort();
        int http = sink.uri().getPort();
        sink.close();
        meanwhile.run();
        sink = MailSink.start(smtp, http);
    }

    @Override
    public void close() {
        userService.close();
        sink.close();
        super.close();
    }
}
