package dev.warren.notifications.domain;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ADDRESS_DEADLINE;
import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.MAIL;
import static dev.warren.notifications.Fixtures.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.Channel;
import dev.warren.messaging.Decision.Decided;
import dev.warren.notifications.domain.Notification.Failed;
import dev.warren.notifications.domain.Notification.Sending;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AccountRefusalTest {

    private final NotificationTable table = new NotificationTable(Channel.EMAIL, ADDRESS_DEADLINE);
    private final Recipient ada = Recipient.unknown(ADA).with(new Contact.Known(MAIL.name(), MAIL.email(), 1));

    @Test
    void an_email_is_retried_at_least_every_quarter_of_an_hour_and_fails_after_five_days() {
        Instant now = START;
        Notification state = decide(Sending.first(CONFIRMATION, now), MAIL.accountRefused(), now)
                .state();
        while (state instanceof Sending waiting) {
            assertThat(Duration.between(now, waiting.deadline()))
                    .isBetween(Duration.ofMinutes(1), Duration.ofMinutes(15));
            now = waiting.deadline();
            var retry = decide(waiting, MAIL.leftAlone(), now);
            assertThat(retry.effects()).singleElement().matches(Notify::isRetry);
            state = decide(retry.state(), MAIL.accountRefused(), now).state();
        }

        assertThat(state).isInstanceOf(Failed.class);
        assertThat(Duration.between(START, now).toHours()).isEqualTo(5 * 24);
    }

    private Decided<Notification, Notify> decide(Notification state, NotificationInput input, Instant now) {
        return (Decided<Notification, Notify>) table.decide(state, input, ada, now);
    }
}
