package dev.warren.notifications;

import static dev.warren.notifications.Fixtures.MAIL;
import static dev.warren.notifications.Fixtures.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationInput.MailPutOff;
import dev.warren.notifications.domain.SendingRights;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the notification table relies on, whichever way notifications leave. */
public abstract class ChannelContract {

    /** How the other side answers once it has read a notification. */
    public enum Manner {
        TAKES,
        REFUSES,
        PUTS_OFF,
        IS_BUSY,
        HANGS_UP,
        IS_SILENT,
        REJECTS_US
    }

    /** @param id by which the other side tells copies */
    public record Arrived(String id, String to, String subject) {}

    protected static final Duration PATIENCE = Duration.ofSeconds(60);
    protected static final SendingRights ALONE = (mails, now) -> mails.size();

    /** Whose clock is well past {@link Fixtures#START}. */
    protected abstract NotificationChannel channel(Duration timeout, SendingRights rights);

    protected abstract void otherSide(Manner manner);

    protected abstract List<Arrived> arrived() throws Exception;

    @Test
    void a_notification_arrives_once_with_its_address_and_its_words() throws Exception {
        var channel = channel(PATIENCE, ALONE);

        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(arrived()).singleElement().satisfies(it -> {
            assertThat(it.id()).contains(MAIL.notice().id().toString());
            assertThat(it.to()).contains(MAIL.email());
            assertThat(it.subject()).isEqualTo("Your order is confirmed");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"IS_BUSY", "HANGS_UP", "REJECTS_US"})
    void an_outage_fails_nothing_and_the_next_attempt_has_the_same_id(Manner outage) throws Exception {
        var channel = channel(PATIENCE, ALONE);
        otherSide(outage);
        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.unknown()).matches(channel::isOutage);
        assertThat(channel.isDown()).isTrue();

        otherSide(Manner.TAKES);
        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(channel.isDown()).isFalse();
        assertThat(channel.unavailableReason()).isEmpty();
        assertThat(Set.copyOf(arrived())).hasSize(1);
    }

    @Test
    void another_notification_has_another_id() throws Exception {
        var channel = channel(PATIENCE, ALONE);
        channel.perform(MAIL);
        channel.perform(Fixtures.mail(Fixtures.CANCELLATION, START));

        assertThat(arrived()).extracting(Arrived::id).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void silence_ends_with_the_timeout() {
        otherSide(Manner.IS_SILENT);

        assertThat(channel(Duration.ofMillis(200), ALONE).perform(MAIL)).isEqualTo(MAIL.unknown());
    }

    @Test
    void a_refusal_is_told_from_a_delay_and_is_no_outage() {
        var channel = channel(PATIENCE, ALONE);
        otherSide(Manner.PUTS_OFF);
        assertThat(channel.perform(MAIL)).isInstanceOf(MailPutOff.class).doesNotMatch(channel::isOutage);

        otherSide(Manner.REFUSES);
        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.refused()).doesNotMatch(channel::isOutage);
    }

    @Test
    void what_has_to_be_mended_is_told_without_personal_data() {
        var channel = channel(PATIENCE, ALONE);
        otherSide(Manner.REJECTS_US);
        channel.perform(MAIL);

        assertThat(channel.unavailableReason().orElseThrow())
                .matches("[A-Z_]+: .+")
                .doesNotContain(MAIL.email(), MAIL.name());
    }

    @Test
    void what_another_instance_sends_is_left_alone() throws Exception {
        assertThat(channel(PATIENCE, (mails, now) -> 0).perform(MAIL)).isEqualTo(MAIL.leftAlone());
        assertThat(arrived()).isEmpty();
    }
}
