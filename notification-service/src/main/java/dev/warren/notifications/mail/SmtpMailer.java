package dev.warren.notifications.mail;

import dev.warren.edge.support.Causes;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationInput.MailResult;
import dev.warren.notifications.domain.NotificationSettings;
import dev.warren.notifications.domain.SendMail;
import dev.warren.notifications.domain.SendingRights;
import dev.warren.notifications.mail.MailAddresses.UnusableAddressException;
import dev.warren.notifications.mail.SmtpAnswer.Refusal;
import dev.warren.notifications.mail.SmtpConnections.TransferException;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends mails over SMTP, at most {@code notifications.smtp.connections} at a time. A mail is sent once if all goes well, and again
 * with the same Message-ID if the outcome is unknown. Addresses and the server's replies are not logged. Thread-safe.
 */
@Singleton
public final class SmtpMailer implements NotificationChannel {

    private static final Logger log = LoggerFactory.getLogger(SmtpMailer.class);

    private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

    private final MailTemplates templates;
    private final InternetAddress from;
    private final SmtpSessions sessions;
    private final SmtpConnections connections;
    private final ServerCondition condition;
    private final Renewals renewals;
    private final Clock clock;

    /** One for each connection. They finish their transfers when the effects of a stopping service are interrupted. */
    private final ExecutorService threads;

    /** Two threads: a renewal waits for the database, and time-outs do not wait for it. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            2, Thread.ofPlatform().name("smtp-timer-", 0).daemon().factory());

    private volatile boolean isQueueStopped;

    SmtpMailer(NotificationSettings settings, MailTemplates templates, SendingRights rights, Clock clock) {
        this.templates = templates;
        timer.setRemoveOnCancelPolicy(true);
        this.from = MailAddresses.sender(settings.from());
        this.sessions = SmtpSessions.of(settings.smtp(), timer);
        this.condition = new ServerCondition(settings.smtp().toString());
        this.connections = new SmtpConnections(
                sessions,
                new SmtpLogin(settings.smtp(), clock),
                new Greetings(settings.smtp(), condition, timer),
                settings.smtp().maxConnections());
        this.renewals = new Renewals(rights, clock, timer);
        this.clock = clock;
        this.threads = Executors.newFixedThreadPool(
                settings.smtp().maxConnections(),
                Thread.ofPlatform().name("smtp-", 0).daemon().factory());
    }

    @Override
    public NotificationInput perform(SendMail mail) {
        try {
            return threads.submit(() -> send(mail)).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return mail.unknown();
        } catch (RejectedExecutionException e) {
            // The service stops; the deadline of the notification asks again after the next start.
            return mail.unknown();
        } catch (ExecutionException e) {
            throw withoutWords(mail, Causes.deepest(e));
        }
    }

    @Override
    public String dependency() {
        return "mail-server";
    }

    @Override
    public Optional<String> unavailableReason() {
        return condition.problem();
    }

    @Override
    public boolean isDown() {
        return condition.isDown();
    }

    @Override
    public void stopQueue() {
        isQueueStopped = true;
    }

    /** A defect, with its kind and its place but not its message, which can hold an address. */
    private static IllegalStateException withoutWords(SendMail mail, Throwable defect) {
        var told = new IllegalStateException(mail + " cannot be sent: " + Causes.kind(defect));
        told.setStackTrace(defect.getStackTrace());
        return told;
    }

    private NotificationInput send(SendMail mail) throws MessagingException {
        var id = mail.notice().id();
        renewals.begin(id);
        try {
            return !isQueueStopped && renewals.isOurs(mail) ? write(mail) : mail.leftAlone();
        } catch (UnusableAddressException e) {
            log.warn(
                    "Notification {} failed because the recipient's email address is unusable: {}", id, e.getMessage());
            return mail.refused();
        } finally {
            renewals.end(id);
        }
    }

    private MailResult write(SendMail mail) throws MessagingException, UnusableAddressException {
        var to = MailAddresses.recipient(mail.name(), mail.email());
        MailText text = templates.render(mail.notice(), mail.name(), mail.deliveryAddress());
        var message = MailMessage.of(mail, text, from, to, sessions.to(to), clock.instant());
        try {
            connections.send(message);
        } catch (MessagingException e) {
            return refused(mail, e, false);
        } catch (TransferException e) {
            return refused(mail, e.failure(), true);
        }
        condition.answered();
        return mail.accepted();
    }

    /** @param mayBeItsFault whether the server had been given the recipient */
    private MailResult refused(SendMail mail, MessagingException failure, boolean mayBeItsFault) {
        var answer = SmtpAnswer.of(failure);
        var id = mail.notice().id();
        return switch (Refusal.of(answer)) {
            case FOR_GOOD -> {
                condition.answered();
                log.warn("Notification {} failed because the mail server rejected it permanently ({})", id, answer);
                yield mail.refused();
            }
            case FOR_NOW -> {
                condition.answered();
                log.info("Notification {} was deferred by the mail server ({}). It will be retried.", id, answer);
                yield mail.putOff();
            }
            case UNEXPLAINED -> {
                condition.refused(answer);
                log.info("Notification {} was refused by the mail server ({}). It will be retried.", id, answer);
                yield mail.accountRefused();
            }
            case OF_ANY_MAIL -> {
                // An outage also fails first attempts, so it is noticed without these.
                if (mayBeItsFault && mail.isRetry()) {
                    condition.failedAgain(answer, failure);
                    yield mail.unknownAgain();
                }
                condition.failed(answer, failure);
                yield mail.unknown();
            }
        };
    }

    /**
     * Takes no more emails, and waits briefly for those being sent, to which the library's shutdown gives four seconds.
     * Any instance later sends one that the server has not confirmed by then, so it can arrive twice.
     */
    @PreDestroy
    void stop() throws InterruptedException {
        threads.shutdown();
        threads.awaitTermination(LAST_ANSWERS.toMillis(), TimeUnit.MILLISECONDS);
        connections.close();
        timer.shutdown();
    }
}
