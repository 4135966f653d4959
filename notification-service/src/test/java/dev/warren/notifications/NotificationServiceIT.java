package dev.warren.notifications;

import static dev.warren.notifications.Fixtures.DELIVERY_ADDRESS;
import static dev.warren.notifications.Fixtures.PARCEL;
import static dev.warren.notifications.Fixtures.TOTAL;
import static dev.warren.notifications.Fixtures.TRACKING;
import static dev.warren.notifications.Fixtures.UNITS;
import static dev.warren.notifications.Infrastructure.newOrder;
import static dev.warren.notifications.Infrastructure.newUser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Warren;
import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.NotificationEvent;
import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentStep;
import dev.warren.events.Template;
import dev.warren.events.Tracking;
import dev.warren.events.UserId;
import dev.warren.fixtures.ReceivedMail;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.requests.RequestException;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.Topic;
import dev.warren.notifications.storage.RecipientStates;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The running service between a broker and a mail server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NotificationServiceIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final Warren warren = service.bean(Warren.class);

    @AfterAll
    void nothing_was_put_aside() {
        assertThat(surroundings.count("dead_letters")).isZero();
    }

    @Test
    void a_confirmed_order_brings_one_mail() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Åda");
        surroundings.confirm(order, user);

        assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
        assertThat(surroundings.mailsTo(user)).singleElement().satisfies(mail -> {
            assertThat(mail.subject()).isEqualTo("Your order is confirmed");
            assertThat(mail.text()).contains("Hello Åda,", "EUR 42.50", order.toString());
            assertThat(mail.messageId())
                    .contains(Notice.id(order, Topic.ORDER_CONFIRMED).toString());
        });
    }

    @Test
    void an_event_that_comes_again_brings_no_other_mail() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Ada");
        var message = surroundings.confirmation(order, user);
        surroundings.publish(message);
        surroundings.publish(message);
        surroundings.awaitEvents(order, 1);
        // Under another id, as an event older than the inbox would.
        surroundings.confirm(order, user);
        surroundings.cancel(order, user, CancellationReason.BY_CUSTOMER);

        assertThat(surroundings.awaitEvents(order, 2))
                .containsExactly(
                        sent(order, user, Template.ORDER_CONFIRMED), sent(order, user, Template.ORDER_CANCELLED));
        assertThat(surroundings.mailsTo(user)).hasSize(2);
    }

    @Test
    void an_address_that_comes_late_is_waited_for() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.confirm(order, user);
        awaitStatus(order, "WAITING_FOR_ADDRESS");
        surroundings.register(user, "Ada");

        assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
        assertThat(surroundings.mailsTo(user)).hasSize(1);
    }

    @Test
    void emails_go_to_the_current_addresses_although_their_events_were_lost() {
        UserId moved = newUser();
        UserId newAddress = newUser();
        UserId newcomer = newUser();
        surroundings.register(moved, "Ada");
        surroundings.changeUnnoticed(moved, "Ada King", Infrastructure.addressOf(newAddress));
        surroundings.changeUnnoticed(newcomer, "Grace", Infrastructure.addressOf(newcomer));
        OrderId ofMoved = newOrder();
        OrderId ofNewcomer = newOrder();
        surroundings.confirm(ofMoved, moved);
        surroundings.confirm(ofNewcomer, newcomer);
        surroundings.awaitEvents(ofMoved, 1);
        surroundings.awaitEvents(ofNewcomer, 1);

        assertThat(surroundings.mailsTo(moved)).isEmpty();
        assertThat(surroundings.mailsTo(newAddress))
                .singleElement()
                .matches(it -> it.text().contains("Hello Ada King,"));
        assertThat(surroundings.mailsTo(newcomer)).hasSize(1);

        var client = service.client();
        String path = "/notifications/" + Notice.id(ofNewcomer, Topic.ORDER_CONFIRMED);
        assertThat(client.get(path + "/text").json(200).get("text").asText()).contains("Hello Grace,");
        assertThat(client.get("/notifications?orderId=" + ofNewcomer)
                        .json(200)
                        .at("/items/0/resendable")
                        .asBoolean())
                .isTrue();
        assertThat(client.send("POST", path + "/resend", "").status()).isEqualTo(202);
        await().until(() -> surroundings.mailsTo(newcomer).size() == 2);
    }

    @Test
    void an_erased_user_gets_nothing_and_is_forgotten_even_before_the_event_arrives() {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Ada");
        String stored = "recipients where user_id = '%s' and num_nonnulls(name, email) > 0".formatted(user);
        await().until(() -> surroundings.count(stored) == 1);
        surroundings.eraseUnnoticed(user);
        surroundings.confirm(order, user);
        awaitStatus(order, "WAITING_FOR_ADDRESS");
        assertThat(surroundings.count(stored)).isZero();

        surroundings.erase(user);
        surroundings.awaitEvents(order, 1);
        assertThat(text("select failure from notifications where order_id = '%s'", order))
                .isEqualTo("ERASED_USER");
        assertThat(surroundings.mailsTo(user)).isEmpty();
    }

    @Test
    void a_failed_lookup_costs_no_attempt_and_no_email() {
        UserId user = newUser();
        surroundings.register(user, "Ada");
        var orders = Stream.generate(Infrastructure::newOrder).limit(25).toList();
        String untried = "notifications where user_id = '%s' and status = 'SENDING' and attempts = 0".formatted(user);
        long before = postponed();
        surroundings.failLookups(new RequestException(RequestException.Reason.FAILED, "the database is unavailable"));
        try {
            orders.forEach(order -> surroundings.confirm(order, user));
            await().until(() -> postponed() >= before + orders.size());
        } finally {
            surroundings.failLookups(null);
        }
        assertThat(surroundings.count(untried)).isEqualTo(orders.size());
        assertThat(surroundings.mailsTo(user)).isEmpty();
        assertThat(isMailServerUp()).isTrue();

        surroundings.run("update notifications set deadline = now() where user_id = '%s' and status = 'SENDING'"
                .formatted(user));
        orders.forEach(order -> surroundings.awaitEvents(order, 1));
        assertThat(surroundings.mailsTo(user)).hasSize(orders.size());
    }

    @Test
    void a_short_outage_of_user_service_postpones_no_email() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Ada");
        long before = postponed();
        surroundings.withoutUserService(() -> {
            surroundings.confirm(order, user);
            await().until(() -> count("warren.requests", "nobody_answers") >= 2);
        });

        assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
        assertThat(postponed()).isEqualTo(before);
    }

    @Test
    void the_emails_of_an_order_are_in_its_language_and_show_an_address_that_no_row_contains() {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Ada");
        UUID address = surroundings.store(user, DELIVERY_ADDRESS);
        var refund = new PaymentStep.RefundSucceeded(new PaymentId(order.value()), order, user, TOTAL, "re_1");

        surroundings.publish(confirmed(order, user, address), 3);
        surroundings.awaitEvents(order, 1);
        surroundings.publish(
                new OrderEvent.OrderShipped(order, user, TOTAL, 1, PARCEL, TRACKING, UNITS, "A-1", "de", address), 4);
        await().until(() -> surroundings.mailsTo(user).size() == 2);
        surroundings.publish(
                new OrderEvent.ShipmentCorrected(
                        order, user, TOTAL, 1, PARCEL, new Tracking("UPS", "1Z", null), "A-1", "de", address),
                5);
        surroundings.publish(refund, 2);
        await().until(() ->
                surroundings.count("notifications where order_id = '%s' and status = 'SENT'".formatted(order)) == 4);

        assertThat(surroundings.mailsTo(user))
                .map(ReceivedMail::text)
                .satisfiesExactlyInAnyOrder(
                        it -> assertThat(it).contains("ist bestätigt", "Referenz: A-1", "Lindenstraße 5"),
                        it -> assertThat(it).contains("versandt", "Sendungsnummer: 0034", "Lindenstraße 5"),
                        it -> assertThat(it).contains("korrigiert", "Sendungsnummer: 1Z", "Lindenstraße 5"),
                        it -> assertThat(it).contains("erstattet", "Referenz: A-1"));
        assertThat(surroundings.count("notifications n where n::text like '%Linden%'"))
                .isZero();

        String shipment = "/notifications/" + Notice.id(order, new Topic(Topic.Kind.ORDER_SHIPPED, 5, 0));
        assertThat(service.client().get(shipment + "/text").json(200).toString())
                .contains("Lindenstraße 5");
        assertThat(service.client().send("POST", shipment + "/resend", "").status())
                .isEqualTo(202);
        await().until(() -> surroundings.mailsTo(user).size() == 5);
        assertThat(surroundings.mailsTo(user).getFirst().text()).contains("Sendungsnummer: 1Z", "Lindenstraße 5");

        String wrong =
                Notice.id(order, new Topic(Topic.Kind.ORDER_SHIPPED, 4, 0)).toString();
        assertThat(service.client()
                        .send("POST", "/notifications/" + wrong + "/resend", "")
                        .status())
                .isEqualTo(409);
        assertThat(service.client()
                        .get("/notifications?orderId=" + order)
                        .json(200)
                        .get("items"))
                .filteredOn(it -> !it.get("resendable").asBoolean())
                .map(it -> it.get("id").asText())
                .containsExactly(wrong);
    }

    @Test
    void an_email_waits_for_the_lookup_of_its_delivery_address_and_omits_one_that_is_gone() {
        OrderId order = newOrder();
        UserId user = newUser();
        surroundings.register(user, "Ada");
        long before = postponed();
        surroundings.failAddressLookups(new RequestException(RequestException.Reason.BAD_REQUEST, "unknown type"));
        try {
            surroundings.publish(confirmed(order, user, UUID.randomUUID()), 3);
            await().until(() -> postponed() > before);
        } finally {
            surroundings.failAddressLookups(null);
        }
        assertThat(surroundings.mailsTo(user)).isEmpty();

        surroundings.run("update notifications set deadline = now() where order_id = '%s' and status = 'SENDING'"
                .formatted(order));
        surroundings.awaitEvents(order, 1);
        assertThat(surroundings.mailsTo(user))
                .singleElement()
                .satisfies(it -> assertThat(it.text()).doesNotContain("Lieferadresse"));
    }

    private static OrderEvent confirmed(OrderId order, UserId user, UUID address) {
        return new OrderEvent.OrderConfirmed(order, user, TOTAL, null, "DE", "A-1", "de", address, null);
    }

    private long postponed() {
        return count("warren.effects", "left_alone");
    }

    private long count(String timer, String outcome) {
        return service.bean(MeterRegistry.class).find(timer).tag("outcome", outcome).timers().stream()
                .mapToLong(Timer::count)
                .sum();
    }

    @Test
    void an_email_that_waited_for_its_address_before_the_upgrade_is_sent() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        var notice = Notice.of(new OrderConfirmed(order, user, TOTAL), Channel.EMAIL);
        surroundings.changeUnnoticed(user, "Ada", Infrastructure.addressOf(user));
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        save(Recipient.unknown(user).with(new WaitingForAddress(notice, now, now.plusSeconds(3600))));

        surroundings.run(Files.readString(
                Path.of("src/main/resources/db/migration/V013__ask_for_the_addresses_of_waiting_notifications.sql")));

        assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
    }

    @Test
    void while_the_mail_server_is_away_orders_wait_in_the_queue_and_afterwards_each_brings_one_mail() throws Exception {
        UserId user = newUser();
        surroundings.register(user, "Ada");
        var orders = Stream.generate(Infrastructure::newOrder).limit(50).toList();
        surroundings.withoutMailServer(() -> {
            orders.subList(0, 25).forEach(order -> surroundings.confirm(order, user));
            await().until(() -> !isMailServerUp());
            assertThat(warren.health())
                    .containsEntry(
                            "consuming",
                            "paused: mail-server is down: messages stay queued until an automatic probe succeeds");
            orders.subList(25, 50).forEach(order -> surroundings.confirm(order, user));
        });

        for (OrderId order : orders) {
            assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
        }
        assertThat(surroundings.mailsTo(user)).hasSize(orders.size());
        assertThat(isMailServerUp()).isTrue();
    }

    private boolean isMailServerUp() {
        return !warren.health().get("mail-server").toString().startsWith("down");
    }

    @Test
    void a_mail_that_a_crash_has_interrupted_is_sent_when_its_deadline_passes() throws Exception {
        OrderId order = newOrder();
        UserId user = newUser();
        givenAMailAskedForBefore(order, user);

        assertThat(surroundings.awaitEvents(order, 1)).containsExactly(sent(order, user, Template.ORDER_CONFIRMED));
        assertThat(surroundings.mailsTo(user)).hasSize(1);
    }

    private void givenAMailAskedForBefore(OrderId order, UserId user) throws SQLException {
        var notice = Notice.of(new OrderConfirmed(order, user, TOTAL), Channel.EMAIL);
        var sending = Sending.first(
                notice, Instant.now().truncatedTo(ChronoUnit.MILLIS).minus(Sending.WINDOW));
        surroundings.changeUnnoticed(user, "Ada", Infrastructure.addressOf(user));
        save(Recipient.unknown(user).with(sending));
    }

    private void save(Recipient recipient) throws SQLException {
        try (var connection = service.bean(DataSource.class).getConnection()) {
            connection.setAutoCommit(false);
            new RecipientStates().save(connection, List.of(new Change<>(null, recipient)));
            connection.commit();
        }
    }

    private static NotificationEvent sent(OrderId order, UserId user, Template template) {
        return new NotificationSent(
                Notice.id(order, Topic.of(Topic.Kind.valueOf(template.name()), 0)),
                order,
                user,
                Channel.EMAIL,
                template);
    }

    private void awaitStatus(OrderId order, String status) {
        await().until(() -> text(
                        "select coalesce(string_agg(status, ' '), '') from notifications where order_id = '%s'", order)
                .contains(status));
    }

    private String text(String sql, OrderId order) {
        return surroundings.texts(sql.formatted(order)).getFirst();
    }
}
