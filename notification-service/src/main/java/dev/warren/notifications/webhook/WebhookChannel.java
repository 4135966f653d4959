package dev.warren.notifications.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.ContractModule;
import dev.warren.extras.webhooks.WebhookEndpoint;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.SendMail;
import dev.warren.notifications.domain.SendingRights;
import dev.warren.notifications.mail.MailTemplates;
import dev.warren.notifications.mail.Renewals;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Requires;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Posts each notification with the text of its email, and posts it again if the outcome is unknown. Thread-safe.
 *
 * <p>A retry has the same {@code webhook-id}. A copy that staff resend is a new notification with its own ID, so the
 * receiver does not skip it. The text can contain the delivery address. The body has no field for a phone number, so a
 * receiver that sends SMS must look the number up.
 */
@Singleton
@Primary
@Requires(property = "notifications.webhook.url", pattern = "http.+")
final class WebhookChannel implements NotificationChannel {

    private static final ObjectMapper JSON = new ObjectMapper().registerModule(ContractModule.forEvents());

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("webhook-timer").daemon().factory());
    private final WebhookEndpoint receiver;
    private final MailTemplates templates;
    private final Renewals renewals;

    WebhookChannel(WebhookSettings settings, MailTemplates templates, SendingRights rights, Clock clock) {
        this.templates = templates;
        this.receiver = settings.endpoint(clock);
        this.renewals = new Renewals(rights, clock, timer);
    }

    @Override
    public NotificationInput perform(SendMail mail) {
        if (!renewals.isOurs(mail)) {
            return mail.leftAlone();
        }
        var id = mail.notice().id();
        renewals.begin(id);
        try {
            var attempt = receiver.attempt(id.toString(), body(mail));
            return switch (attempt.delivery()) {
                case ACCEPTED -> mail.accepted();
                case REFUSED -> mail.refused();
                case OBJECTED -> mail.putOff();
                // An outage also fails first attempts, so it is noticed without the retries.
                case UNAVAILABLE -> attempt.isServerError() && mail.isRetry() ? mail.unknownAgain() : mail.unknown();
            };
        } finally {
            renewals.end(id);
        }
    }

    private String body(SendMail mail) {
        var notice = mail.notice();
        var words = templates.render(notice, mail.name(), mail.deliveryAddress());
        var body = JSON.createObjectNode()
                .put("type", "notification." + notice.topic().toString().replace('-', '_'))
                .put("timestamp", mail.since().toString());
        var data = body.putObject("data")
                .put("notificationId", notice.id().toString())
                .put("orderId", notice.orderId().toString())
                .put("userId", notice.userId().toString())
                .put("name", mail.name())
                .put("email", mail.email())
                .put("reason", notice.reason() == null ? null : notice.reason().name())
                .put("subject", words.subject())
                .put("text", words.plain())
                .put("html", words.html());
        data.set("total", JSON.valueToTree(notice.total()));
        if (notice.details().reference() instanceof String reference) {
            data.put("reference", reference);
        }
        if (notice.details().locale() instanceof String locale) {
            data.put("locale", locale);
        }
        return body.toString();
    }

    @Override
    public String dependency() {
        return "webhook-receiver";
    }

    @Override
    public Optional<String> unavailableReason() {
        return receiver.unavailableReason();
    }

    @Override
    public boolean isDown() {
        return unavailableReason().isPresent();
    }

    @PreDestroy
    void stop() {
        receiver.close();
        timer.shutdown();
    }
}
