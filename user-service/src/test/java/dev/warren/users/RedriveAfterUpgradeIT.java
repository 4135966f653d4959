package dev.warren.users;

import static dev.warren.messaging.deadletters.DeadLetter.Status.HANDLED;
import static dev.warren.messaging.deadletters.DeadLetter.Status.PARKED;
import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.LIMIT;
import static dev.warren.users.Fixtures.euros;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warren;
import dev.warren.edge.beans.ShopContract;
import dev.warren.events.CancellationReason;
import dev.warren.events.Event;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.users.domain.UserInput.RegisterUser;
import dev.warren.users.storage.Users;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dead letters that an instance of data format 13 leaves during an upgrade. */
@Tag("slow")
class RedriveAfterUpgradeIT {

    private static final Money TOTAL = euros("10.00");
    private static final String NOT_CONSUMED = "user-service does not consume order.confirmed.v1: it consumes"
            + " [order.cancelled.v1, order.placed.v1, order.placed.v2]";
    private static final String UNKNOWN_REASON = "INVALID_EVENT: order.cancelled.v1 $.reason must be one of";

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final DeadLetters letters = service.bean(Warren.class).deadLetters();
    private final UserId user = new UserId(UUID.randomUUID());

    @Test
    void what_only_this_release_can_read_is_redriven_and_the_rest_stays_parked() throws Exception {
        service.bean(Registering.class)
                .register(new RegisterUser(user, ADA, LIMIT))
                .join();
        Message invalid = withoutUser(cancelledByStaff(Infrastructure.newOrder()));
        Message failed = cancelledByStaff(Infrastructure.newOrder());
        Message corrected = cancelledByStaff(Infrastructure.newOrder());
        park(invalid, UNKNOWN_REASON);
        park(failed, "the decider threw java.lang.IllegalStateException: INVALID_EVENT: order.cancelled.v1");
        DeadLetter edited = park(withoutUser(corrected), UNKNOWN_REASON);
        var none = Optional.<String>empty();
        letters.edit(
                edited.id(),
                new Edit(edited.version(), Optional.of(corrected.body()), Optional.empty(), none, none, Map.of()),
                "ann");

        Message confirmed = message(new OrderConfirmed(reserve(), user, TOTAL));
        Message cancelled = cancelledByStaff(reserve());
        park(confirmed, NOT_CONSUMED);
        park(cancelled, UNKNOWN_REASON);

        await().until(() -> statusOf(confirmed) == HANDLED && statusOf(cancelled) == HANDLED);
        assertThat(service.bean(Users.class)
                        .find(user.value())
                        .orElseThrow()
                        .credit()
                        .reserved())
                .isEqualTo(euros("0.00"));
        for (Message kept : new Message[] {invalid, failed, corrected}) {
            assertThat(statusOf(kept)).isEqualTo(PARKED);
            assertThat(letters.auditLog(letterOf(kept).orElseThrow().id()))
                    .noneMatch(it -> it.actor().equals("upgrade"));
        }
    }

    private OrderId reserve() {
        OrderId order = Infrastructure.newOrder();
        surroundings.place(order, user, TOTAL);
        surroundings.awaitEvents(order.value(), "user.credit-reserved.v1 1");
        return order;
    }

    private Message cancelledByStaff(OrderId order) {
        return message(new OrderCancelled(order, user, TOTAL, CancellationReason.BY_STAFF, true));
    }

    private static Message message(Event event) {
        return new EventMessages<>(Infrastructure.ORDERS, ShopContract.PERSONAL)
                .write(new PublishedEvent(event, 3, Instant.now()), null, SpanContext.getInvalid());
    }

    private static Message withoutUser(Message it) {
        byte[] body = new String(it.body(), UTF_8).replace("userId", "other").getBytes(UTF_8);
        return new Message(it.id(), it.exchange(), it.routingKey(), it.properties(), body);
    }

    private DeadLetter park(Message message, String reason) throws Exception {
        Message failed =
                message.withHeaders(Map.of(FailedMessages.REASON, reason, FailedMessages.HANDLER, "user-service"));
        var factory = new ConnectionFactory();
        factory.setUri(surroundings.vhost().amqpUri());
        try (var connection = factory.newConnection()) {
            connection
                    .createChannel()
                    .basicPublish(
                            "", UserService.DESCRIPTION.participant().deadQueue(), failed.properties(), failed.body());
        }
        return await().until(() -> letterOf(message), Optional::isPresent).orElseThrow();
    }

    private DeadLetter.Status statusOf(Message message) throws SQLException {
        return letterOf(message).orElseThrow().status();
    }

    private Optional<DeadLetter> letterOf(Message message) throws SQLException {
        var all = new Filter(Optional.empty(), Optional.empty(), Optional.empty());
        return letters.list(all, Optional.empty(), 10).stream()
                .filter(it -> it.messageId().equals(message.properties().getMessageId()))
                .findFirst();
    }
}
