package dev.warren.notifications.http;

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
import dev.warren.notifications.mail.MailText;
import dev.warren.notifications.storage.NotificationSummary;
import dev.warren.notifications.storage.Notifications;
import dev.warren.notifications.storage.Notifications.Which;
import io.micronaut.core.annotation.Introspected;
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
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Who was told what. */
@Controller("/notifications")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
final class NotificationController {

    private final Notifications notifications;
    private final Commands<NotificationInput, Recipient> commands;

    NotificationController(Notifications notifications, Commands<NotificationInput, Recipient> commands) {
        this.commands = commands;
        this.notifications = notifications;
    }

    /** The caller's notifications, or those about an order. */
    @Get
    Page<NotificationSummary> notifications(@Nullable @QueryValue String orderId, PageRequest page, Caller caller)
            throws SQLException {
        var order = Optional.ofNullable(orderId).map(it -> new OrderId(Ids.parse("orderId", it)));
        var rows = notifications.page(new Which(caller.only(), order), page.after(), page.limit() + 1);
        return Page.of(rows, page, NotificationSummary::id);
    }

    @Introspected
    record MailView(String subject, String text) {}

    /** The words of a mail. They are not stored: this is today's template with today's name. */
    @Get("/{id}/text")
    MailView mailText(String id, Caller caller) throws SQLException {
        Notice notice = own(id, caller);
        var text = MailText.of(notice, notifications.name(notice.userId()).orElse("…"));
        return new MailView(text.subject(), text.plain());
    }

    /** Sends a mail again, to today's address and as a notification of its own. */
    @Post("/{id}/resend")
    @Consumes(MediaType.ALL)
    @Secured({Roles.SUPPORT, Roles.OPERATOR})
    @ApiResponse(responseCode = "202", description = "on its way")
    @ApiResponse(
            responseCode = "409",
            description = "it is still on its way, holds no more, has no address, or was sent again 15 times")
    CompletionStage<HttpResponse<?>> resendMail(String id, Caller caller) throws SQLException {
        Notice notice = own(id, caller);
        int copy = notifications.copies(notice);
        if (copy > Topic.MOST_COPIES) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    Codes.CONFLICT,
                    "it was sent again %s times already: check the address".formatted(Topic.MOST_COPIES));
        }
        return commands.submit(new SendAgain(
                        notice.orderId(), notice.userId(), notice.topic().copy(copy)))
                .thenApply(done -> HttpResponse.accepted());
    }

    private Notice own(String id, Caller caller) throws SQLException {
        return notifications
                .find(Ids.parse("id", id))
                .filter(it -> caller.mayActFor(it.userId().value()))
                .orElseThrow(() -> ProblemException.notFound("notification", id));
    }
}
