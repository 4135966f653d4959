package dev.warren.notifications.mail;

import dev.warren.edge.support.Causes;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections, with a login if there is one. Servers lock out a client that repeats a wrong password. A refused
 * password is therefore retried only after {@link #PAUSE}, and only one connection at a time tries an untested one.
 * Thread-safe.
 */
final class SmtpLogin {

    static final Duration PAUSE = Duration.ofMinutes(10);

    /** The library's own words, where the server offers neither PLAIN nor LOGIN, or no XOAUTH2. */
    private static final String NOTHING_IN_COMMON = "No authentication mechanisms";

    /** The enhanced status codes with which Microsoft 365 also rejects a correct password. */
    private static final Set<String> OF_MICROSOFT_365 = Set.of("7.139", "7.30");

    private record Refused(String password, Instant at, MailServerException why) {
        /** A clock that was set back ends the pause, which would otherwise last as much longer. */
        boolean pausesAt(Instant now) {
            return !now.isBefore(at) && now.isBefore(at.plus(PAUSE));
        }
    }

    private final SmtpSettings settings;
    private final Clock clock;
    private final ReentrantLock firstTry = new ReentrantLock();
    private volatile @Nullable String taken;
    private volatile @Nullable Refused refused;

    SmtpLogin(SmtpSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /** @throws MailServerException {@code SMTP_LOGIN_REFUSED} or {@code SMTP_PASSWORD_FILE} */
    void connect(Transport connection) throws MessagingException {
        String password = password();
        if (password == null) {
            connection.connect();
            return;
        }
        if (password.equals(taken)) {
            connect(connection, password);
            return;
        }
        firstTry.lock();
        try {
            Refused last = refused;
            if (last != null && last.password().equals(password) && last.pausesAt(clock.instant())) {
                throw last.why();
            }
            connect(connection, password);
        } finally {
            firstTry.unlock();
        }
    }

    private void connect(Transport connection, String password) throws MessagingException {
        try {
            connection.connect(settings.username(), password);
            taken = password;
        } catch (AuthenticationFailedException e) {
            SmtpAnswer answer = SmtpAnswer.of(e);
            if (!answer.isForGood() && !String.valueOf(e.getMessage()).startsWith(NOTHING_IN_COMMON)) {
                // The server has failed, not the login.
                throw e;
            }
            var why = new MailServerException(
                    ("SMTP_LOGIN_REFUSED: %s rejected the credentials (%s); %s. Authentication is retried when"
                                    + " the password changes, or after %s minutes")
                            .formatted(
                                    settings,
                                    answer.isForGood()
                                            ? answer
                                            : "it offers no authentication mechanism that matches"
                                                    + " notifications.smtp.login",
                                    remedy(answer),
                                    PAUSE.toMinutes()),
                    null);
            refused = new Refused(password, clock.instant(), why);
            taken = null;
            throw why;
        }
    }

    private String remedy(SmtpAnswer answer) {
        if (settings.login() == Login.XOAUTH2) {
            return "check notifications.smtp.username and the access token, which Warren does not renew";
        }
        String check = "check notifications.smtp.username and the password";
        return OF_MICROSOFT_365.contains(answer.status())
                ? check + ". Microsoft 365 refuses all passwords by default, so use its SMTP relay (docs/shop/mail.md)"
                : check;
    }

    /** Returns null if no login is configured. */
    private @Nullable String password() throws MailServerException {
        if (settings.passwordFile() == null) {
            return settings.password();
        }
        try {
            return Files.readString(settings.passwordFile(), StandardCharsets.UTF_8)
                    .strip();
        } catch (IOException e) {
            throw new MailServerException(
                    ("SMTP_PASSWORD_FILE: Cannot read the password file %s (%s). Make it readable, or change the"
                                    + " setting notifications.smtp.password-file")
                            .formatted(settings.passwordFile(), Causes.kind(e)),
                    e);
        }
    }

    /**
     * The mail server accepts no mail until an operator fixes the cause, which a stable code names. The message holds
     * neither passwords nor the server's reply. Mails are kept.
     */
    static final class MailServerException extends MessagingException {

        private static final long serialVersionUID = 1L;

        MailServerException(String message, @Nullable Exception cause) {
            super(message, cause);
        }
    }
}
