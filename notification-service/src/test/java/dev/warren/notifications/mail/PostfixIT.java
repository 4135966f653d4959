package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.CANCELLATION;
import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.MAIL;
import static dev.warren.notifications.Fixtures.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.MailSink;
import dev.warren.local.internal.system.Certificates;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import dev.warren.notifications.domain.SendMail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What a real mail server makes of our mails: with a login over TLS, behind postscreen, and with each kind of refusal. */
@Tag("slow")
class PostfixIT {

    /** Not in the checkout, which the user {@code postfix} may be unable to reach. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    @TempDir
    static Path certificates;

    private static Certificates authority;
    private static MailSink sink;
    private static PostfixServer server;

    @TempDir
    Path secrets;

    private SmtpMailer mailer;

    @BeforeAll
    static void start() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        PostfixServer.assumeItCanRun(folder);
        authority = new Certificates(certificates).make("dns:localhost", Duration.ZERO);
        sink = MailSink.start();
        server = PostfixServer.start(folder.resolve("postfix"), authority, sink.smtpPort());
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
            sink.close();
        }
    }

    @AfterEach
    void stopMailer() throws InterruptedException {
        mailer.stop();
    }

    private Path password(String password) throws IOException {
        return Files.writeString(secrets.resolve("password"), password + "\n");
    }

    private SmtpSettings withLogin(int port, Tls tls, String password) throws IOException {
        return TestMailer.smtp("localhost", port, tls, authority.authority(), PostfixServer.USER, password(password));
    }

    private NotificationInput sendTo(String email) {
        return mailer.perform(new SendMail(CONFIRMATION, "Ada", email, START));
    }

    @Test
    void a_mail_goes_out_with_a_login_over_starttls_and_over_tls_from_the_first_byte_on() throws Exception {
        var mail = Fixtures.mail(CANCELLATION, START);
        for (Tls tls : new Tls[] {Tls.STARTTLS, Tls.IMPLICIT}) {
            int port = tls == Tls.STARTTLS ? server.submission() : server.submissions();
            mailer = TestMailer.sendingTo(withLogin(port, tls, PostfixServer.PASSWORD));
            assertThat(mailer.perform(mail)).as(server::log).isEqualTo(mail.accepted());
            mailer.stop();
        }
        await().untilAsserted(() -> assertThat(sink.newest(MailSink.CAPACITY))
                .filteredOn(it -> it.messageId().equals(mail.messageId()))
                .hasSize(2));
    }

    @Test
    void a_wrong_password_is_told_and_shown_once_and_the_right_one_helps_at_once() throws Exception {
        mailer = TestMailer.sendingTo(withLogin(server.submission(), Tls.STARTTLS, "wrong"));
        for (int i = 0; i < 5; i++) {
            assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        }
        assertThat(mailer.unavailableReason())
                .hasValueSatisfying(it -> assertThat(it)
                        .startsWith("SMTP_LOGIN_REFUSED: the mail server at localhost:")
                        .contains("535 5.7.8"));
        // Another process of Postfix writes the log, so the line can come after the reply.
        await().until(() -> server.log().contains("authentication failed"));
        assertThat(server.log().split("authentication failed", -1))
                .as(server.log())
                .hasSize(2);

        password(PostfixServer.PASSWORD);
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        assertThat(mailer.unavailableReason()).isEmpty();
    }

    @Test
    void each_refusal_has_its_own_consequence() throws Exception {
        mailer = TestMailer.sendingTo(withLogin(server.submission(), Tls.STARTTLS, PostfixServer.PASSWORD));

        assertThat(sendTo("nobody@example.org")).as("unknown, 550 5.1.1").isEqualTo(MAIL.refused());
        assertThat(sendTo("greylisted@example.org")).isEqualTo(MAIL.putOff());
        assertThat(sendTo("full@example.org")).isEqualTo(MAIL.putOff());
        assertThat(sendTo("jörg@elsewhere.example")).as("with SMTPUTF8").isEqualTo(MAIL.accepted());
        assertThat(sendTo("ada@straße.example")).isEqualTo(MAIL.accepted());
        await().untilAsserted(() ->
                assertThat(server.log()).contains("to=<jörg@elsewhere.example>", "to=<ada@xn--strae-oqa.example>"));
    }

    /** To the wrong greeting, to a first visit, and to the second. */
    @Test
    void postscreen_lets_a_patient_client_in_that_comes_back_on_another_connection() throws Exception {
        mailer = TestMailer.sendingTo(withoutLogin(server.postscreen()));

        assertThat(mailer.perform(MAIL)).as(server::log).isEqualTo(MAIL.unknown());
        assertThat(mailer.perform(MAIL)).as(server::log).isEqualTo(MAIL.accepted());
        assertThat(sendTo("ada@elsewhere.example"))
                .as("relay access denied, 554 5.7.1")
                .isEqualTo(MAIL.accountRefused());
        assertThat(mailer.unavailableReason())
                .hasValueSatisfying(it -> assertThat(it).startsWith("SMTP_REFUSED"));
    }

    @Test
    void a_server_that_wants_tls_and_a_login_says_so_in_our_health() throws Exception {
        mailer = TestMailer.sendingTo(withoutLogin(server.submission()));

        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(mailer.unavailableReason())
                .hasValueSatisfying(it -> assertThat(it).contains("530 5.7.0 to MAIL"));
    }

    private static SmtpSettings withoutLogin(int port) {
        return TestMailer.smtp("localhost", port, Tls.NONE, null, null, null);
    }
}
