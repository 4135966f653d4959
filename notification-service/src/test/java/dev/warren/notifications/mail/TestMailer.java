package dev.warren.notifications.mail;

import dev.warren.events.Channel;
import dev.warren.local.Await;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.NotificationSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import dev.warren.notifications.domain.SendingRights;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** A mailer for a server of a test, at a time that stands still. */
final class TestMailer {

    static final int CONNECTIONS = 3;

    private static final Duration IMPATIENCE = Duration.ofMillis(500);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String FROM = "Warren <no-reply@warren.example>";
    private static final Clock CLOCK = Clock.fixed(Fixtures.START, ZoneOffset.UTC);
    private static final SendingRights ALONE = (mails, now) -> mails.size();

    private TestMailer() {}

    static SmtpMailer sendingTo(int port) {
        return sendingTo(patient(port));
    }

    static SmtpMailer sendingTo(String host, int port, Tls tls) {
        return sendingTo(host, port, tls, Await.LIMIT);
    }

    static SmtpMailer sendingTo(String host, int port, Tls tls, Duration timeout) {
        return sendingTo(smtp(host, port, tls, timeout));
    }

    static SmtpMailer sendingTo(SmtpSettings smtp) {
        return sendingTo(smtp, ALONE, CLOCK);
    }

    static SmtpMailer sendingTo(SmtpSettings smtp, SendingRights rights, Clock clock) {
        return new SmtpMailer(settings(FROM, smtp), MailTemplates.bundled(), rights, clock);
    }

    static SmtpSettings patient(int port) {
        return smtp(LOOPBACK, port, Tls.NONE, Await.LIMIT);
    }

    /** Only for silence: on a busy machine a kind server may take as long. */
    static SmtpSettings impatient(int port) {
        return smtp(LOOPBACK, port, Tls.NONE, IMPATIENCE);
    }

    static SmtpMailer sending(String from, int port) {
        return new SmtpMailer(settings(from, impatient(port)), MailTemplates.bundled(), ALONE, CLOCK);
    }

    private static NotificationSettings settings(String from, SmtpSettings smtp) {
        return new NotificationSettings(Channel.EMAIL, Fixtures.ADDRESS_DEADLINE, from, smtp);
    }

    static SmtpSettings smtp(String host, int port, Tls tls, Duration timeout) {
        return new SmtpSettings(host, port, timeout, CONNECTIONS, tls, null, null, null, null, Login.PASSWORD);
    }

    /** With a login; a certificate may take a moment longer. */
    static SmtpSettings smtp(String host, int port, Tls tls, @Nullable Path authority, String user, Path password) {
        return smtp(host, port, tls, authority, user, password, Login.PASSWORD);
    }

    static SmtpSettings smtp(
            String host, int port, Tls tls, @Nullable Path authority, String user, Path password, Login login) {
        return new SmtpSettings(
                host, port, IMPATIENCE.multipliedBy(10), CONNECTIONS, tls, authority, user, null, password, login);
    }
}
