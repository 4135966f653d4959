package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With whom a password is shared, and when. */
@Tag("slow")
class SmtpLoginIT {

    private static final String USER = "shop@example.org";

    @TempDir
    Path folder;

    private final ScriptedMailServer server = new ScriptedMailServer();
    private Path password;

    @BeforeEach
    void write() throws IOException {
        password = Files.writeString(folder.resolve("password"), "secret\n");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private SmtpSettings settings(String host, Tls tls, Login login) {
        return TestMailer.smtp(host, server.port(), tls, null, USER, password, login);
    }

    @Test
    void an_access_token_is_a_login_too() throws Exception {
        server.answers("EHLO", "250-hello\r\n250 AUTH PLAIN XOAUTH2");
        var mailer = TestMailer.sendingTo(settings("127.0.0.1", Tls.NONE, Login.XOAUTH2));
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        mailer.stop();

        String shown = "user=" + USER + "\u0001auth=Bearer secret\u0001\u0001";
        assertThat(server.commands())
                .contains("AUTH XOAUTH2 " + Base64.getEncoder().encodeToString(shown.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void a_server_that_cannot_check_a_login_now_is_asked_again_soon() throws Exception {
        server.answers("EHLO", "250-hello\r\n250 AUTH PLAIN").answers("AUTH", "454 4.7.0 later");
        var mailer = TestMailer.sendingTo(settings("127.0.0.1", Tls.NONE, Login.PASSWORD));
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        server.answers("AUTH", "235 welcome");
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.accepted());
        mailer.stop();
    }

    @Test
    void a_server_that_offers_no_way_to_log_in_as_we_do_is_told_of() throws Exception {
        server.answers("EHLO", "250-hello\r\n250 AUTH GSSAPI");
        var mailer = TestMailer.sendingTo(settings("127.0.0.1", Tls.NONE, Login.PASSWORD));
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(mailer.unavailableReason())
                .hasValueSatisfying(it -> assertThat(it).startsWith("SMTP_LOGIN_REFUSED"));
        mailer.stop();
    }

    @ParameterizedTest
    @CsvSource({
        "PASSWORD, 535 5.7.8 wrong, and the password. Authentication is retried",
        "PASSWORD, 535 5.7.139 basic authentication is disabled, use its SMTP relay",
        "PASSWORD, 550 5.7.30 Basic authentication is not supported, use its SMTP relay",
        "XOAUTH2, 535 5.7.139 expired, which Warren does not renew"
    })
    void a_refused_login_names_its_remedy(Login login, String reply, String remedy) throws Exception {
        server.answers("EHLO", "250-hello\r\n250 AUTH PLAIN XOAUTH2").answers("AUTH", reply);
        var mailer = TestMailer.sendingTo(settings("127.0.0.1", Tls.NONE, login));
        assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(mailer.unavailableReason().orElseThrow())
                .startsWith("SMTP_LOGIN_REFUSED")
                .contains(remedy);
        mailer.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp.example.com", "10.0.0.1", "127.example.com", "localhost.example.com"})
    void no_password_leaves_this_machine_in_clear(String host) {
        assertThatThrownBy(() -> settings(host, Tls.NONE, Login.PASSWORD))
                .hasMessageStartingWith("SMTP_PASSWORD_IN_CLEAR")
                .hasMessageContaining(host)
                .hasMessageNotContaining(USER);
        settings(host, Tls.STARTTLS, Login.PASSWORD);
    }

    @Test
    void half_a_login_is_found_at_the_start() {
        assertThatThrownBy(() -> TestMailer.smtp("localhost", 587, Tls.STARTTLS, null, USER, null))
                .hasMessageStartingWith("SMTP_LOGIN: ");
        assertThatThrownBy(() -> TestMailer.smtp("localhost", 587, Tls.STARTTLS, null, null, password))
                .hasMessageStartingWith("SMTP_LOGIN: ");
    }

    @Test
    void an_authority_that_cannot_be_read_is_found_at_the_start() {
        for (Path file : new Path[] {folder.resolve("missing.pem"), password}) {
            var settings = TestMailer.smtp("localhost", 587, Tls.STARTTLS, file, USER, password);
            assertThatThrownBy(() -> TestMailer.sendingTo(settings))
                    .hasMessageStartingWith("SMTP_CA_FILE")
                    .hasMessageContaining(file.toString());
        }
    }
}
