package dev.warren.notifications.mail;

import dev.warren.edge.support.Causes;
import dev.warren.notifications.mail.SmtpLogin.MailServerException;
import jakarta.mail.MessagingException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether the mail server accepts mails, or what an operator must fix. Logs each change once. Thread-safe. */
final class ServerCondition {

    private static final Logger log = LoggerFactory.getLogger(ServerCondition.class);

    private final String server;
    private volatile boolean down;
    private volatile Optional<String> trouble = Optional.empty();

    ServerCondition(String server) {
        this.server = server;
    }

    /** Whether the last attempt found it as good as down. */
    boolean isDown() {
        return down;
    }

    /** What has to be mended, if that is known. */
    Optional<String> problem() {
        return trouble;
    }

    /** The server has accepted or refused a mail. */
    synchronized void answered() {
        if (down) {
            log.info("The mail server is available again");
        }
        down = false;
        trouble = Optional.empty();
    }

    /** Reports a permanent refusal that blames neither the recipient nor the message. */
    synchronized void refused(SmtpAnswer answer) {
        var found =
                Optional.of(("SMTP_REFUSED: %s refused an email without blaming its recipient or content (%s); if it"
                                + " refuses others too, check the account's login, status and sending limit, that it may send"
                                + " as notifications.from, and this machine's host name")
                        .formatted(server, answer));
        if (!found.equals(trouble)) {
            log.error("{}. Such emails are retried for 5 days.", found.get());
        }
        down = false;
        trouble = found;
    }

    /** Reports a failure that may concern only one email. The circuit breaker ignores it, so health needs a text. */
    synchronized void failedAgain(SmtpAnswer answer, MessagingException failure) {
        var found = Optional.of(problem(answer, failure)
                .orElseGet(() -> "SMTP_TRANSFER_FAILED: %s repeatedly failed to take an email (%s); check its log"
                        .formatted(server, answer.equals(SmtpAnswer.NONE) ? kind(failure) : answer)));
        if (!found.equals(trouble)) {
            log.warn("{}. The email is retried until it is accepted.", found.get());
        }
        trouble = found;
    }

    /** No mail went out, whatever was in it. */
    synchronized void failed(SmtpAnswer answer, MessagingException failure) {
        var found = problem(answer, failure);
        if (!down || !found.equals(trouble)) {
            found.ifPresentOrElse(
                    why -> log.error("{}. Emails stay queued until this is fixed.", why),
                    () -> log.warn(
                            "The mail server is not accepting emails ({}). They are retried until it does.",
                            answer.equals(SmtpAnswer.NONE) ? kind(failure) : answer));
        }
        down = true;
        trouble = found;
    }

    private Optional<String> problem(SmtpAnswer answer, MessagingException failure) {
        if (failure instanceof MailServerException known) {
            return Optional.ofNullable(known.getMessage());
        }
        if (answer.isForGood()) {
            return Optional.of(senderRefused(answer));
        }
        return Causes.untrusted(server, failure);
    }

    private String senderRefused(SmtpAnswer answer) {
        return ("SMTP_SENDER_REFUSED: %s refuses emails from this sender (%s); configure authentication"
                        + " (notifications.smtp.username) or change notifications.from")
                .formatted(server, answer);
    }

    /** The kind of what went wrong, as messages can hold an address. */
    private static String kind(MessagingException failure) {
        Exception cause = failure.getNextException();
        return Causes.kind(cause == null ? failure : cause);
    }
}
