package dev.warren.notifications.http;

import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationInput.SendAgain;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.Topic;
import dev.warren.notifications.mail.MailTemplates;
import dev.warren.notifications.storage.NotificationSummary;
import dev.warren.notifications.storage.Notifications;
import dev.warren.notifications.storage.Notifications.Which;
import dev.warren.notifications.users.UserDirectory;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The notifications that were sent to customers. */
@Controller("/notifications")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
final class NotificationController {

    private final Notifications notifications;
    private final Commands<NotificationInput, Recipient> commands;
    private final MailTemplates templates;
    private final UserDirectory users;

    NotificationController(
            Notifications notifications,
            Commands<NotificationInput, Recipient> commands,
            MailTemplates templates,
            UserDirectory users) {
        this.users = users;
        this.templates = templates;
        this.commands = commands;
        this.notifications = notifications;
    }

    /**
     * Lists the notifications that the caller may see, optionally only those for one order or user.
     *
     * <p>A notification is {@code SENDING} while it is retried. It is {@code WAITING_FOR_ADDRESS} if user-service does
     * not know the user, and then fails with {@code ERASED_USER}, or with {@code NO_ADDRESS} after
     * {@code notifications.address-deadline}. It is {@code SKIPPED} if a later event has made it untrue. A refund that
     * was cancelled at the provider is listed as a skipped {@code refund-failed}.
     *
     * <p>With a webhook, the channel is still {@code email}, and a refusal has the reason
     * {@code REFUSED_BY_MAIL_SERVER}.
     */
    @Get
    Page<NotificationSummary> notifications(
            @Nullable @QueryValue String orderId, @Nullable @QueryValue String userId, PageRequest page, Caller caller)
            throws SQLException {
        var order = Optional.ofNullable(orderId).map(it -> new OrderId(Ids.parse("orderId", it)));
        var user = Optional.ofNullable(userId).map(it -> Ids.parse("userId", it));
        var rows = notifications.page(new Which(caller.only(), user, order), page.after(), page.limit() + 1);
        return Page.of(rows, page, NotificationSummary::id);
    }

    @Introspected
    record MailView(String subject, String text) {}

    /**
     * Returns the subject and text of a notification's email. The text is not stored. It is rendered from the current
     * template and the user's current name, so it may differ from what was sent. The name is {@code …} if user-service
     * does not return the user.
     */
    @Get("/{id}/text")
    MailView mailText(String id, Caller caller) throws SQLException {
        Notice notice = own(id, caller);
        var text = users.findForPreview(notice)
                .map(it -> templates.render(notice, it.name(), it.deliveryAddress()))
                .orElseGet(() -> templates.render(notice, "…", null));
        return new MailView(text.subject(), text.plain());
    }

    /**
     * Resends an email to the user's current address. The copy is recorded as a new notification. If the caller has
     * already resent this email with the same {@code Idempotency-Key}, nothing is sent.
     *
     * <p>The original must be sent or have failed. Each request queues another copy, even while an earlier copy is
     * being sent. A copy of a confirmation shows no delivery address, because that may have changed.
     */
    @Post("/{id}/resend")
    @Consumes(MediaType.ALL)
    @Secured({Roles.SUPPORT, Roles.OPERATOR})
    @Parameter(name = "Idempotency-Key", in = ParameterIn.HEADER)
    @ApiResponse(
            responseCode = "202",
            description = "The email is queued for sending.",
            headers = @Header(name = "Idempotent-Replayed"))
    @ApiResponse(
            responseCode = "409",
            description = "The email is still being sent, no longer applies to the order or was already resent 15"
                    + " times, or the user has no email address.")
    CompletionStage<HttpResponse<?>> resendMail(HttpRequest<?> http, String id, Caller caller) throws SQLException {
        Notice notice = own(id, caller);
        UUID key = resendKey(http, caller);
        List<Notice> copies = notifications.copies(notice);
        if (key != null && copies.stream().anyMatch(it -> key.equals(it.resendKey()))) {
            return CompletableFuture.completedFuture(HttpResponse.accepted().header("Idempotent-Replayed", "true"));
        }
        // Concurrent requests ask for the same copy, which the decider creates once.
        int copy = copies.size();
        if (copy > Topic.MOST_COPIES) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    Codes.CONFLICT,
                    "the email was already resent %s times, which is the limit; check the user's email address"
                            .formatted(Topic.MOST_COPIES));
        }
        return commands.submit(new SendAgain(
                        notice.orderId(), notice.userId(), notice.topic().copy(copy), key))
                .thenApply(done -> HttpResponse.accepted());
    }

    private static @Nullable UUID resendKey(HttpRequest<?> http, Caller caller) {
        String key = IdempotencyKeys.of(http);
        return key == null
                ? null
                : UUID.nameUUIDFromBytes((caller.name() + " " + key).getBytes(StandardCharsets.UTF_8));
    }

    private Notice own(String id, Caller caller) throws SQLException {
        return notifications
                .find(Ids.parse("id", id))
                .filter(it -> caller.mayActFor(it.userId().value()))
                .orElseThrow(() -> ProblemException.notFound("notification", id));
    }
}
