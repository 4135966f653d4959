package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A problem of the shop's account or settings loses no email, and is reported. */
@Tag("slow")
class AccountRefusalsIT {

    @AutoClose
    private final ScriptedMailServer server = new ScriptedMailServer();

    @AutoClose("stop")
    private final SmtpMailer mailer = TestMailer.sendingTo(server.port());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .    | 550 5.4.5 Daily user sending limit exceeded.
            .    | 550 5.7.0 Mail relay denied
            .    | 554 Message rejected: Email address is not verified. The following identities failed: ada@example.org
            .    | 554 Message rejected: Sending paused for this account.
            .    | 554 Access denied: User 'shop' is not authorized to perform 'ses:SendRawEmail'
            .    | 554 5.2.252 SendAsDenied; shop@example.org not allowed to send as ada@example.org
            .    | 554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException
            .    | 550 5.7.60 SMTP; Client does not have permissions to send as this sender
            .    | 550 The from address does not match a verified Sender Identity.
            RCPT | 504 5.5.2 <4f2a9c>: Helo command rejected: need fully-qualified hostname
            RCPT | 553 5.7.1 <shop@example.org>: Sender address rejected: not owned by user shop
            RCPT | 550 relay not permitted
            RCPT | 550 Unrouteable address
            RCPT | 554 5.7.1 Relay access denied
            RCPT | 550 5.1.90 Your message can't be sent because you've reached your daily limit
            DATA | 554 Transaction failed
            .    | 550 5.7.0 Your plan has ended
            .    | 550 5.7.26 neither SPF nor DKIM
            """)
    void the_email_is_kept_without_an_outage_and_the_report_has_none_of_the_servers_words(
            String command, String reply) {
        server.answers(command, reply);

        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accountRefused()).doesNotMatch(mailer::isOutage);
        assertThat(mailer.unavailableReason().orElseThrow())
                .startsWith("SMTP_REFUSED")
                .doesNotContain("@", reply.substring(reply.length() - 12));

        server.answersKindly();
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(mailer.unavailableReason()).isEmpty();
    }

    @Test
    void a_server_that_never_greets_is_named_while_the_email_still_waits() throws InterruptedException {
        server.answers("GREETING", ScriptedMailServer.SAYS_NOTHING);
        var waiting = TestMailer.sendingTo("127.0.0.1", server.port(), Tls.NONE, Duration.ofSeconds(10));
        var result = CompletableFuture.supplyAsync(() -> waiting.perform(MAIL));

        await().until(() -> waiting.unavailableReason().isPresent());
        assertThat(result).isNotDone();
        server.hangUp();

        assertThat(result.join()).isEqualTo(MAIL.unknown());
        assertThat(waiting.unavailableReason().orElseThrow())
                .contains("SMTP_NO_GREETING", "notifications.smtp.tls=implicit");
        waiting.stop();
    }
}
