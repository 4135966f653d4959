package dev.warren.notifications.domain;

import static dev.warren.notifications.Fixtures.CANCELLATION;
import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.MAIL;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.Event;
import dev.warren.events.NotificationEvent.NotificationFailed;
import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.notifications.Fixtures;
import dev.warren.simulation.Story;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole notification table: what becomes of a confirmation in every state with every input. */
class NotificationTableTest {

    private static final Instant AFTER_EVERY_DEADLINE = Fixtures.START.plusSeconds(3600);

    @ParameterizedTest(name = "{0} + {1} = {2}")
    @CsvSource(delimiter = '|', textBlock = """
            none                    | confirmed        | SENDING, sends
            none                    | cancelled        | ignore
            none                    | registered       | ignore
            none                    | erased           | ignore
            none                    | accepted         | impossible
            none                    | refused          | impossible
            none                    | put off          | impossible
            none                    | unknown          | impossible
            none                    | deadline         | ignore
            none                    | not found        | ignore
            none, no address        | confirmed        | SENDING, sends
            none, erased            | confirmed        | FAILED, says ERASED_USER
            none, cancelled         | confirmed        | SKIPPED
            waiting                 | confirmed        | ignore
            waiting                 | cancelled        | SKIPPED
            waiting                 | registered       | SENDING, sends
            waiting                 | erased           | FAILED, says ERASED_USER
            waiting                 | not found        | ignore
            waiting                 | accepted         | SENT, says sent
            waiting                 | refused          | ignore
            waiting                 | put off          | ignore
            waiting                 | unknown          | ignore
            waiting                 | deadline         | FAILED, says NO_ADDRESS
            sending                 | confirmed        | ignore
            sending                 | cancelled        | ignore
            sending                 | registered       | ignore
            sending                 | erased           | ignore
            sending                 | accepted         | SENT, says sent
            sending                 | refused          | FAILED, says REFUSED_BY_MAIL_SERVER
            sending                 | put off          | SENDING
            sending                 | unknown          | SENDING
            sending                 | deadline         | SENDING, sends
            sending                 | not found        | WAITING_FOR_ADDRESS
            sending, erased         | not found        | FAILED, says ERASED_USER
            sending, cancelled      | not found        | SKIPPED
            sending, erased         | accepted         | SENT, says sent
            sending, erased         | deadline         | FAILED, says ERASED_USER
            sending, cancelled      | accepted         | SENT, says sent
            sending, cancelled      | refused          | FAILED, says REFUSED_BY_MAIL_SERVER
            sending, cancelled      | put off          | SENDING
            sending, cancelled      | unknown          | SENDING
            sending, cancelled      | deadline         | SKIPPED
            sent                    | confirmed        | ignore
            sent                    | cancelled        | ignore
            sent                    | registered       | ignore
            sent                    | erased           | ignore
            sent                    | accepted         | ignore
            sent                    | refused          | ignore
            sent                    | put off          | ignore
            sent                    | unknown          | ignore
            sent                    | deadline         | ignore
            sent                    | not found        | ignore
            failed                  | confirmed        | ignore
            failed                  | cancelled        | ignore
            failed                  | registered       | ignore
            failed                  | erased           | ignore
            failed                  | accepted         | ignore
            failed                  | refused          | ignore
            failed                  | put off          | ignore
            failed                  | unknown          | ignore
            failed                  | deadline         | ignore
            failed                  | not found        | ignore
            skipped                 | confirmed        | ignore
            skipped                 | cancelled        | ignore
            skipped                 | registered       | ignore
            skipped                 | erased           | ignore
            skipped                 | accepted         | SENT, says sent
            skipped                 | refused          | ignore
            skipped                 | put off          | ignore
            skipped                 | unknown          | ignore
            skipped                 | deadline         | ignore
            skipped                 | not found        | ignore
            """)
    void every_state_with_every_input(String state, String input, String outcome) {
        Recipient before = state(state);
        Decision<Recipient, Notify> decision = Story.of(
                        new NotificationDecider(Channel.EMAIL, Fixtures.ADDRESS_DEADLINE))
                .givenState(before)
                .at(AFTER_EVERY_DEADLINE)
                .when(input(input))
                .decision();
        Assertions.assertThat(outcome(before, decision, CONFIRMATION)).isEqualTo(outcome);
    }

    private static Recipient state(String name) {
        return switch (name) {
            case "none" -> Fixtures.adaWithAddress();
            case "none, no address" -> Fixtures.adaWithoutAddress();
            case "none, erased" -> Fixtures.adaErased();
            case "none, cancelled" -> Fixtures.adaWithAddress(Fixtures.sending(CANCELLATION));
            case "waiting" -> Fixtures.adaWithoutAddress(Fixtures.waiting(CONFIRMATION));
            case "sending" -> Fixtures.adaWithAddress(Fixtures.sending(CONFIRMATION));
            case "sending, erased" -> Fixtures.adaErased(Fixtures.sending(CONFIRMATION));
            case "sending, cancelled" ->
                Fixtures.adaWithAddress(Fixtures.sending(CONFIRMATION), Fixtures.sending(CANCELLATION));
            case "sent" -> Fixtures.adaWithAddress(Fixtures.sent(CONFIRMATION));
            case "failed" -> Fixtures.adaWithAddress(Fixtures.failed(CONFIRMATION));
            case "skipped" -> Fixtures.adaWithAddress(Fixtures.skipped(CONFIRMATION), Fixtures.sent(CANCELLATION));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static NotificationInput input(String name) {
        return switch (name) {
            case "confirmed" -> Fixtures.CONFIRMED;
            case "cancelled" -> Fixtures.cancelled(CancellationReason.BY_CUSTOMER);
            case "registered" -> Fixtures.REGISTERED;
            case "erased" -> Fixtures.ERASED;
            case "accepted" -> MAIL.accepted();
            case "refused" -> MAIL.refused();
            case "put off" -> MAIL.putOff();
            case "unknown" -> MAIL.unknown();
            case "not found" -> Fixtures.NOTIFY.userNotFound();
            case "deadline" -> Fixtures.DEADLINE;
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static String outcome(Recipient before, Decision<Recipient, Notify> decision, Notice notice) {
        return switch (decision) {
            case Ignored<Recipient, Notify> it -> "ignore";
            case Contradiction<Recipient, Notify> it -> "impossible";
            case Decided<Recipient, Notify> it -> {
                Notification after = it.state().notifications().get(notice.id());
                Notification was = before.notifications().get(notice.id());
                yield after == null || after.equals(was)
                        ? "ignore"
                        : NotificationStatus.of(after) + said(it.published(), notice) + sent(it.effects(), notice);
            }
        };
    }

    private static String said(List<PublishedEvent> said, Notice notice) {
        return said.stream()
                .filter(it -> ((Event) it.event()).subject().equals(notice.id().value()))
                .map(it -> switch (it.event()) {
                    case NotificationSent sent -> ", says sent";
                    case NotificationFailed failed -> ", says " + failed.reason();
                    default -> throw new IllegalStateException(it.event().toString());
                })
                .findFirst()
                .orElse("");
    }

    private static String sent(List<Notify> mails, Notice notice) {
        return mails.stream().anyMatch(mail -> mail.notice().equals(notice)) ? ", sends" : "";
    }
}
