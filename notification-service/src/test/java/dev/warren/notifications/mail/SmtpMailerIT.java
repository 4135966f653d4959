package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.MAIL;
import static dev.warren.notifications.Fixtures.RETRY;
import static dev.warren.notifications.Fixtures.START;
import static dev.warren.notifications.mail.ScriptedMailServer.HANGS_UP;
import static dev.warren.notifications.mail.ScriptedMailServer.SAYS_NOTHING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import dev.warren.notifications.domain.SendMail;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a mail at a server that is not always kind. */
@Tag("slow")
class SmtpMailerIT {

    private final ScriptedMailServer server = new ScriptedMailServer();
    private final SmtpMailer mailer = TestMailer.sendingTo(server.port());

    @AfterEach
    void stop() throws InterruptedException {
        mailer.stop();
        server.close();
    }

    private static SendMail to(String name, String email) {
        return new SendMail(CONFIRMATION, name, email, START);
    }

    @ParameterizedTest(name = "{1} to {0}")
    @CsvSource({
        "RCPT, 550 5.1.1 no such user",
        "RCPT, 550 5.1.2 no such domain",
        "RCPT, 501 5.1.3 what is this",
        "RCPT, 551 5.1.6 moved",
        "RCPT, 556 5.1.10 null MX",
        "RCPT, 550 5.2.1 closed",
        "., 552 5.3.4 too big",
        "., 554 5.6.0 malformed"
    })
    void a_mail_that_will_never_be_taken_is_refused(String command, String answer) {
        server.answers(command, answer);
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.refused());
    }

    @ParameterizedTest(name = "{1} to {0}")
    @CsvSource({
        "GREETING, 554 go away",
        "GREETING, 421 too busy",
        "EHLO, 421 too busy",
        "MAIL, 550 who are you",
        "MAIL, 451 later",
        "RCPT, 421 too busy",
        "RCPT, 450 4.3.2 not now",
        "RCPT, 550 5.1.8 who are you",
        "DATA, 451 later",
        "., 452 disk full",
        "., 451 4.3.0 disk full",
        "., nonsense"
    })
    void trouble_that_has_nothing_to_do_with_the_mail_is_no_refusal(String command, String answer) {
        server.answers(command, answer);
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());

        server.answersKindly();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
    }

    @ParameterizedTest(name = "{1} to {0}")
    @CsvSource({
        "RCPT, 450 greylisted",
        "RCPT, 451 4.7.1 greylisted",
        "RCPT, 450 4.1.2 domain not found",
        "RCPT, 450 4.2.1 receiving too fast",
        "RCPT, 552 mailbox full",
        "RCPT, 552 5.2.2 mailbox full",
        "., 451 4.7.1 greylisted"
    })
    void a_mail_that_is_refused_for_the_time_being_is_put_off(String command, String answer) {
        server.answers(command, answer);
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.putOff()).doesNotMatch(mailer::isOutage);

        server.answersKindly();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(mailer.unavailableReason()).isEmpty();
    }

    @ParameterizedTest(name = "{1} to {0}")
    @CsvSource({"RCPT, 451 4.3.0 lookup failure", "RCPT, 421 too busy", "., 451 filter crashed", "., " + HANGS_UP})
    void a_failure_that_the_email_may_cause_counts_as_an_outage_only_once(String command, String answer) {
        server.answers(command, answer);

        assertThat(mailer.perform(MAIL)).matches(mailer::isOutage);
        assertThat(mailer.perform(RETRY)).isEqualTo(MAIL.unknownAgain()).doesNotMatch(mailer::isOutage);
        assertThat(mailer.unavailableReason().orElseThrow()).startsWith("SMTP_TRANSFER_FAILED");
    }

    @ParameterizedTest(name = "{1} to {0}")
    @CsvSource({"GREETING, 421 too busy", "MAIL, 451 later", "MAIL, 550 who are you", "MAIL, " + HANGS_UP})
    void a_failure_before_the_recipient_is_an_outage_for_a_retry_too(String command, String answer) {
        server.answers(command, answer);

        assertThat(mailer.perform(RETRY)).isEqualTo(MAIL.unknown()).matches(mailer::isOutage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GREETING", "EHLO", "MAIL", "RCPT", "DATA", "."})
    void a_server_that_hangs_up_or_falls_silent_gives_no_answer(String command) throws InterruptedException {
        var impatient = TestMailer.sendingTo(TestMailer.impatient(server.port()));
        for (String trouble : new String[] {HANGS_UP, SAYS_NOTHING}) {
            server.answers(command, trouble);
            assertThat(impatient.perform(MAIL)).isEqualTo(MAIL.unknown());
        }

        server.answersKindly();
        await().until(() -> impatient.perform(MAIL), MAIL.accepted()::equals);
        impatient.stop();
    }

    @Test
    void no_mail_goes_to_this_machine_when_the_server_is_elsewhere() throws InterruptedException {
        var elsewhere = TestMailer.sendingTo("127.0.0.2", server.port(), Tls.NONE, Duration.ofSeconds(5));

        assertThat(elsewhere.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(server.connections()).isZero();
        elsewhere.stop();
    }

    @Test
    void one_connection_carries_one_mail_after_the_other() {
        for (int i = 0; i < 20; i++) {
            mailer.perform(MAIL);
        }
        server.answers("RCPT", "550 no such user");
        mailer.perform(MAIL);
        server.answersKindly();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(server.connections()).isEqualTo(1);
    }

    @Test
    void a_broken_connection_costs_one_attempt_and_is_replaced() {
        mailer.perform(MAIL);
        server.hangUp();

        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void many_mails_at_once_share_the_connections() {
        try (var effects = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 200; i++) {
                effects.submit(() -> mailer.perform(MAIL));
            }
        }
        assertThat(server.connections()).isLessThanOrEqualTo(TestMailer.CONNECTIONS);
        assertThat(server.commands()).filteredOn(line -> line.equals("DATA")).hasSize(200);
    }

    @Test
    void an_international_domain_goes_out_in_its_ascii_form() {
        assertThat(mailer.perform(to("Ada", "ada@bücher.example"))).isEqualTo(MAIL.accepted());
        assertThat(mailer.perform(to("Ada", "ada@example.org\u013E\u010D\u010ARSET")))
                .isEqualTo(MAIL.accepted());
        assertThat(server.commands())
                .contains("RCPT TO:<ada@xn--bcher-kva.example>", "RCPT TO:<ada@example.xn--orgrset-45ar30c>")
                .doesNotContain("RSET");
    }

    /** Browsers and mail servers go by UTS 46; by the older rules of the JDK the mail would go to strasse.de, somebody else's. */
    @Test
    void a_mail_goes_to_nobody_elses_domain() {
        mailer.perform(to("Ada", "ada@straße.de"));
        assertThat(server.commands()).contains("RCPT TO:<ada@xn--strae-oqa.de>");
    }

    @Test
    void letters_outside_ascii_before_the_at_need_a_server_that_offers_to_take_them() {
        assertThat(mailer.perform(to("Ada", "ađa@example.org"))).isEqualTo(MAIL.refused());
        assertThat(server.commands()).noneMatch(it -> it.startsWith("MAIL"));
    }

    @Test
    void letters_outside_ascii_go_out_as_they_are_and_only_where_they_have_to() {
        server.answers("EHLO", "250-hello\r\n250 SMTPUTF8");
        assertThat(mailer.perform(to("Ada", "a\u013E\u010D\u010ARSET\u010D\u010A@example.org")))
                .isEqualTo(MAIL.accepted());
        assertThat(server.commands())
                .contains(
                        "MAIL FROM:<no-reply@warren.example> SMTPUTF8",
                        "RCPT TO:<a\u013E\u010D\u010ARSET\u010D\u010A@example.org>")
                .doesNotContain("RSET");
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(server.commands()).contains("MAIL FROM:<no-reply@warren.example>");
    }

    /** Č (U+010C) and its neighbours end in the bytes of CR, LF, space and brackets when cut to ASCII. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada@exam\uFF1Eple.org",
                "ada@example.org>\r\nRSET",
                "a da@example.org",
                "eve@example.org,ada@example.org",
                "ada",
                "@",
                ""
            })
    void an_address_that_cannot_be_written_safely_is_refused_and_never_sent(String email) {
        assertThat(mailer.perform(to("Ada", email))).isEqualTo(MAIL.refused());
        assertThat(server.commands()).isEmpty();
    }

    @Test
    void a_stopped_mailer_takes_no_more_and_says_so() throws InterruptedException {
        mailer.perform(MAIL);
        mailer.stop();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
    }

    @Test
    void a_server_that_is_down_gives_no_answer() {
        server.close();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
    }

    @Test
    void a_sender_that_is_no_address_is_found_at_the_start() {
        assertThatThrownBy(() -> TestMailer.sending("nobody at home", 1025))
                .hasMessageContaining("notifications.from must be one address")
                .hasMessageContaining("nobody at home");
    }

    @ParameterizedTest
    @CsvSource({"9, true", "10, false"})
    void a_mail_that_waited_long_is_sent_only_by_whoever_still_has_the_right(long seconds, boolean isSent)
            throws InterruptedException {
        var clock = Clock.fixed(START.plusSeconds(seconds), ZoneOffset.UTC);
        var other = TestMailer.sendingTo(TestMailer.patient(server.port()), (mails, now) -> 0, clock);
        assertThat(other.perform(MAIL)).isEqualTo(isSent ? MAIL.accepted() : MAIL.leftAlone());
        assertThat(server.commands().contains("DATA")).isEqualTo(isSent);
        other.stop();
    }
}
