package dev.warren.payments;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.edge.beans.ShopContract;
import dev.warren.events.CancellationReason;
import dev.warren.events.Event;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.UserId;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.service.RunningService;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.joda.money.Money;

/** A broker and a database for one running payment-service, and an order-service that asks and listens. */
public final class Infrastructure extends TestInfrastructure {

    private static final Participant ORDERS = new Participant(
            "order-service", "order", Set.of("payment.captured.v1", "payment.declined.v1", "payment.refunded.v1"));

    private static final TimeBasedEpochGenerator IDS = Generators.timeBasedEpochGenerator();

    private static final DatabaseTemplate MIGRATED =
            DatabaseTemplate.ofService(pool -> new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run());

    private final EventMessages<Object> messages = new EventMessages<>(ORDERS, ShopContract.IMPERSONAL);
    private final List<ReceivedEvent> heard = new ArrayList<>();

    public Infrastructure() {
        this(MIGRATED.copy());
    }

    Infrastructure(TestDatabase database) {
        super(database, Infrastructure::definitions);
    }

    private static String definitions(String vhost) {
        return Definitions.of(
                vhost, List.of(ORDERS, PaymentService.DESCRIPTION.participant()), ORDERS.consumes(), Set.of());
    }

    /** Starts a service that needs tokens, and simulates its payments. */
    public RunningService startSecuredService() {
        var settings = new HashMap<>(RunningService.SECURED);
        settings.put("payments.provider", "simulated");
        return startService(settings);
    }

    public static OrderId newOrder() {
        return new OrderId(IDS.generate());
    }

    public void requestPayment(OrderId order, String method) {
        requestPayment(order, Fixtures.USER, method);
    }

    public void requestPayment(OrderId order, UserId user, String method) {
        publish(new OrderEvent.PaymentRequested(order, user, Fixtures.TOTAL, method), 2);
    }

    public void cancel(OrderId order) {
        publish(new OrderEvent.OrderCancelled(order, Fixtures.USER, Fixtures.TOTAL, CancellationReason.BY_CUSTOMER), 3);
    }

    /** Returns one shipped unit, which is worth the refund. */
    public void returnUnit(OrderId order, int number, Money refund) {
        var items = List.of(new ReturnedUnits(1, "TEA", 1, true, refund));
        Money none = Money.zero(refund.getCurrencyUnit());
        var units = new StockUnits(number + 1, List.of(new StockUnits.Article("TEA", 0, 3)));
        publish(
                new OrderEvent.ItemsReturned(
                        order, Fixtures.USER, Fixtures.TOTAL, number, items, false, refund, units, null, none),
                4 + number);
    }

    private void publish(Event event, long sequence) {
        var said = new PublishedEvent(event, sequence, Instant.now().truncatedTo(ChronoUnit.MILLIS));
        var message = messages.write(said, null, SpanContext.getInvalid());
        publish(message.exchange(), message.properties(), message.body());
    }

    /** What was said of an order so far, in the order in which it was heard. */
    public Stream<ReceivedEvent> eventsAbout(OrderId order) {
        take(ORDERS.queue()).forEach(it -> heard.add(messages.read(it.getProps(), it.getBody())));
        return heard.stream().filter(it -> ((Event) it.event()).order().equals(Optional.of(order)));
    }
}
