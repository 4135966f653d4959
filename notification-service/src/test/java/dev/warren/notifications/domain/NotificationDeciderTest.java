package dev.warren.notifications.domain;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ADDRESS;
import static dev.warren.notifications.Fixtures.CANCELLED;
import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.CONFIRMED;
import static dev.warren.notifications.Fixtures.DEADLINE;
import static dev.warren.notifications.Fixtures.ERASED;
import static dev.warren.notifications.Fixtures.LATER;
import static dev.warren.notifications.Fixtures.MAIL;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.REGISTERED;
import static dev.warren.notifications.Fixtures.START;
import static dev.warren.notifications.Fixtures.TOTAL;
import static dev.warren.notifications.Fixtures.ada;
import static dev.warren.notifications.Fixtures.adaErased;
import static dev.warren.notifications.Fixtures.adaWithAddress;
import static dev.warren.notifications.Fixtures.adaWithoutAddress;
import static dev.warren.notifications.Fixtures.cancelled;
import static dev.warren.notifications.Fixtures.sending;
import static dev.warren.notifications.Fixtures.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.NotificationEvent.NotificationFailed;
import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.events.NotificationFailure;
import dev.warren.events.OrderEvent;
import dev.warren.events.UserEvent;
import dev.warren.messaging.PublishedEvent;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notification.Failed;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.Sent;
import dev.warren.notifications.domain.NotificationInput.ContactHeard;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class NotificationDeciderTest {

    @Test
    void an_attempt_without_an_answer_is_made_again_after_a_pause_that_doubles() {
        Notification it = sending(CONFIRMATION);
        var pauses = List.of(500, 1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 60_000, 60_000);
        for (int i = 0; i < pauses.size(); i++) {
            var next = new Sending(CONFIRMATION, START, i + 1, LATER.plusMillis(pauses.get(i)));
            given(adaWithAddress(it))
                    .when(MAIL.unknown())
                    .expectState(adaWithAddress(next))
                    .expectEffects();
            it = next;
        }
    }

    @Test
    void a_mail_that_is_put_off_is_tried_again_after_as_long_as_that_has_been_going_on() {
        var now = LATER;
        var state = adaWithAddress(sending(CONFIRMATION));
        for (int minutes : new int[] {1, 1, 2, 4, 8, 16, 32, 64, 128, 240, 240}) {
            var next = new Sending(
                    CONFIRMATION, START, sendingOf(state).attempts() + 1, now.plus(Duration.ofMinutes(minutes)), LATER);
            given(state)
                    .at(now)
                    .when(MAIL.putOff())
                    .expectState(adaWithAddress(next))
                    .expectEffects();
            state = adaWithAddress(next);
            now = next.deadline();
        }
    }

    private static Sending sendingOf(Recipient recipient) {
        return (Sending) recipient.notifications().get(CONFIRMATION.id());
    }

    @Test
    void a_mail_that_has_been_put_off_for_five_days_has_failed() {
        var tried = new Sending(CONFIRMATION, START, 40, START.plus(Duration.ofDays(5)), START);
        var tooEarly = START.plus(Duration.ofDays(5)).minusSeconds(1);
        given(adaWithAddress(tried))
                .at(tooEarly)
                .when(MAIL.putOff())
                .expectDecided()
                .expectEvents();

        var now = START.plus(Duration.ofDays(5));
        given(adaWithAddress(tried))
                .at(now)
                .when(MAIL.putOff())
                .expectState(adaWithAddress(new Failed(CONFIRMATION, NotificationFailure.REFUSED_BY_MAIL_SERVER, now)))
                .expectPublished(failedEvent(CONFIRMATION, NotificationFailure.REFUSED_BY_MAIL_SERVER, now));
    }

    @Test
    void a_mail_server_that_was_down_for_long_makes_no_mail_too_old() {
        var waited = new Sending(CONFIRMATION, START, 9_000, LATER);
        given(adaWithAddress(waited))
                .at(START.plus(Duration.ofDays(30)))
                .when(MAIL.putOff())
                .expectDecided()
                .expectEvents();
    }

    @Test
    void the_same_mail_is_sent_again_at_the_deadline() {
        var resting = new Sending(CONFIRMATION, START, 3, LATER);
        given(adaWithAddress(resting))
                .when(DEADLINE)
                .expectState(adaWithAddress(new Sending(CONFIRMATION, START, 3, LATER.plus(Sending.WINDOW))))
                .expectEffects(new Notify(CONFIRMATION, START, true));
    }

    @Test
    void what_is_only_recorded_is_sent_at_once_and_sends_nothing() {
        var recorded = Notice.of(CONFIRMED, Channel.RECORD);
        story(Channel.RECORD)
                .givenState(adaWithAddress())
                .when(CONFIRMED)
                .expectState(adaWithAddress(new Sent(recorded, LATER)))
                .expectPublished(sentEvent(recorded))
                .expectEffects();
    }

    @Test
    void an_order_that_now_costs_something_else_cannot_be() {
        given(adaWithAddress(sending(CONFIRMATION)))
                .when(new OrderConfirmed(ORDER, ADA, Money.parse("EUR 0.01")))
                .expectRejectedContaining("the order total is");
        given(adaWithAddress(sending(CONFIRMATION)))
                .when(new OrderCancelled(ORDER, ADA, Money.parse("USD 1.00"), CancellationReason.BY_CUSTOMER))
                .expectRejectedContaining("the order total is");
    }

    @Test
    void everything_that_waits_is_sent_as_soon_as_the_address_is_known() {
        var other = Fixtures.otherConfirmation();
        given(adaWithoutAddress(waiting(CONFIRMATION), waiting(other)))
                .when(REGISTERED)
                .expectState(adaWithAddress(Sending.first(CONFIRMATION, LATER), Sending.first(other, LATER)))
                .expectEvents();
    }

    @Test
    void an_address_that_is_known_at_the_deadline_is_used() {
        var now = START.plus(Fixtures.ADDRESS_DEADLINE);
        given(adaWithAddress(waiting(CONFIRMATION)))
                .at(now)
                .when(DEADLINE)
                .expectEffects(new Notify(CONFIRMATION, now, false));
    }

    @Test
    void a_deadline_that_was_moved_meanwhile_is_no_deadline() {
        Recipient recipient = adaWithoutAddress(waiting(CONFIRMATION));
        given(recipient)
                .at(START.plus(Fixtures.ADDRESS_DEADLINE).minusMillis(1))
                .when(DEADLINE)
                .expectDecided()
                .expectState(recipient)
                .expectEffects()
                .expectEvents();
    }

    @Test
    void nothing_that_arrives_late_brings_an_erased_user_back() {
        Recipient recipient = adaErased();
        given(recipient)
                .when(REGISTERED)
                .expectDecided()
                .expectState(recipient)
                .expectEffects()
                .expectEvents();
    }

    @Test
    void an_older_address_never_replaces_a_newer_one() {
        var newer = new ContactHeard(ADA, new Contact.Known("Ada King", "ada.king@example.org", 3));
        given(adaWithAddress()).when(newer).expectState(ada(newer.contact()));
        Recipient recipient = ada(newer.contact());
        given(recipient)
                .when(REGISTERED)
                .expectDecided()
                .expectState(recipient)
                .expectEffects()
                .expectEvents();
    }

    @Test
    void what_is_only_recorded_needs_no_address() {
        var recorded = Notice.of(CONFIRMED, Channel.RECORD);
        story(Channel.RECORD)
                .when(CONFIRMED)
                .expectState(adaWithoutAddress(new Sent(recorded, LATER)))
                .expectEffects();
    }

    @Test
    void events_are_heard_with_what_matters_here() {
        var decider = new NotificationDecider(Channel.EMAIL, Duration.ofMinutes(1));
        assertThat(decider.toInput(new UserEvent.UserRegistered(ADA, "Ada Lovelace", "ada@example.org"), 1))
                .isEqualTo(REGISTERED);
        assertThat(decider.toInput(new UserEvent.UserUpdated(ADA, "Ada King", "ada@example.org"), 4))
                .isEqualTo(new ContactHeard(ADA, new Contact.Known("Ada King", "ada@example.org", 4)));
        assertThat(decider.toInput(new UserEvent.UserErased(ADA), 5)).isEqualTo(ERASED);
        assertThat(decider.toInput(new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL), 3))
                .isEqualTo(CONFIRMED);
        assertThat(decider.toInput(
                        new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, CancellationReason.PAYMENT_DECLINED), 3))
                .isEqualTo(CANCELLED);
        assertThatThrownBy(() -> decider.toInput("something else", 1)).hasMessageContaining("does not consume String");
    }

    @Test
    void the_id_of_a_notification_follows_from_order_and_template() {
        var confirmed = Notice.id(ORDER, Topic.ORDER_CONFIRMED);
        var cancelled = Notice.id(ORDER, Topic.ORDER_CANCELLED);
        assertThat(confirmed).isEqualTo(CONFIRMATION.id()).isLessThan(cancelled);
        assertThat(confirmed.value().version()).isEqualTo(7);
        assertThat(confirmed.value().variant()).isEqualTo(2);
        // The order is 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071.
        assertThat(confirmed).hasToString("019a0b1c-2d3e-7a01-90d9-61ea72fb0388");
        assertThat(cancelled).hasToString("019a0b1c-2d3e-7a01-90d9-61ea72fb0389");
    }

    @Test
    void personal_data_is_left_out_of_every_text_form() {
        assertThat(List.of(MAIL, REGISTERED, ADDRESS, adaWithAddress(sending(CONFIRMATION)))
                        .toString())
                .doesNotContain("Ada")
                .doesNotContain("example.org");
    }

    private static Story<Recipient, NotificationInput, Notify> story(Channel channel) {
        return Story.of(new NotificationDecider(channel, Fixtures.ADDRESS_DEADLINE))
                .at(LATER);
    }

    private static Story<Recipient, NotificationInput, Notify> given(Recipient state) {
        return story(Channel.EMAIL).givenState(state);
    }

    private static PublishedEvent sentEvent(Notice notice) {
        NotificationSent event = new NotificationSent(
                notice.id(),
                notice.orderId(),
                notice.userId(),
                notice.channel(),
                notice.topic().published().orElseThrow());
        return new PublishedEvent(event, 1, LATER);
    }

    private static PublishedEvent failedEvent(Notice notice, NotificationFailure reason, Instant at) {
        NotificationFailed event = new NotificationFailed(
                notice.id(),
                notice.orderId(),
                notice.userId(),
                notice.channel(),
                notice.topic().published().orElseThrow(),
                reason);
        return new PublishedEvent(event, 1, at);
    }
}
