package dev.warren.edge.deadletters;

import dev.warren.Warren;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.ProblemMapper;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.inject.Singleton;
import jakarta.validation.Valid;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists, edits, redrives and discards the messages that this service could not handle. */
@Controller("/dead-letters")
@Secured(Roles.OPERATOR)
@Requires(beans = Warren.class)
@ExecuteOn(TaskExecutors.BLOCKING)
class DeadLettersController {

    private static final int LONGEST_REASON = 1000;

    private final Warren warren;

    DeadLettersController(Warren warren) {
        this.warren = warren;
    }

    /** Lists dead letters without their bodies. The {@code reason} filter matches any part of the failure reason. */
    @Get
    Page<DeadLetterView.Summary> deadLetters(
            @QueryValue DeadLetter.@Nullable Status status,
            @Nullable @QueryValue String type,
            @Nullable @QueryValue String reason,
            PageRequest page)
            throws SQLException {
        List<DeadLetter> rows = letters().list(filter(status, type, reason), page.after(), page.limit() + 1);
        return Page.of(rows.stream().map(DeadLetterView.Summary::of).toList(), page, DeadLetterView.Summary::id);
    }

    /** Returns one dead letter with its message and audit log. */
    @Get("/{id}")
    DeadLetterView deadLetter(String id) throws SQLException {
        return view(letters().find(Ids.parse("id", id)));
    }

    /** Edits the message of a parked dead letter, to correct it before a redrive. */
    @Put("/{id}")
    @ApiResponse(responseCode = "200", description = "The updated dead letter.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The dead letter is not parked, has changed since it was read, or"
                    + " would become a duplicate of another dead letter.")
    DeadLetterView editDeadLetter(String id, @Body @Valid DeadLetterEdit edit, Caller caller) throws SQLException {
        return view(letters().edit(Ids.parse("id", id), edit.toEdit(), caller.name()));
    }

    /**
     * Redrives a parked dead letter by sending its message back to its queue. A dead letter that is older than the
     * inbox retention period could be handled twice, so it requires {@code force}.
     */
    @Post("/{id}/redrive")
    @Consumes(MediaType.ALL)
    @ApiResponse(responseCode = "202", description = "The message is being redriven.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The dead letter is not parked, is older than the inbox"
                    + " retention period, or has a truncated body.")
    HttpResponse<DeadLetterView> redriveDeadLetter(
            String id, @QueryValue(defaultValue = "false") boolean force, Caller caller) throws SQLException {
        return HttpResponse.accepted().body(view(letters().redrive(Ids.parse("id", id), force, caller.name())));
    }

    /**
     * Redrives all parked dead letters that match the filter. The redrive runs in the background. It sends one message
     * as a canary, then ten, then the rest at a limited rate. Once a message has failed again, it sends only
     * those that a forecast does not expect to fail.
     */
    @Post("/redrive")
    @Consumes(MediaType.ALL)
    @ApiResponse(
            responseCode = "202",
            description = "The redrive has started. The URL in the Location header reports its progress.",
            useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "Another bulk redrive is running.")
    HttpResponse<Redrive> redriveDeadLetters(
            @Nullable @QueryValue String type,
            @Nullable @QueryValue String reason,
            @QueryValue(defaultValue = "false") boolean force,
            Caller caller)
            throws SQLException {
        Redrive started = letters().redrive(filter(null, type, reason), force, caller.name());
        return HttpResponse.<Redrive>accepted(URI.create("/dead-letters/redrives/" + started.id()))
                .body(started);
    }

    /**
     * The predicted result of a redrive.
     *
     * @param failing The number of messages that would fail again, by failure reason.
     */
    @Introspected
    record ForecastView(long matching, long handled, Map<String, Long> failing, String summary) {}

    /**
     * Predicts the result of redriving all parked dead letters that match the filter. The messages are handled in
     * transactions that are rolled back, and nothing is published. Anything that a handler does outside its transaction
     * still takes effect.
     */
    @Get("/forecast")
    ForecastView forecast(
            @Nullable @QueryValue String type,
            @Nullable @QueryValue String reason,
            @QueryValue(defaultValue = "false") boolean force)
            throws SQLException, InterruptedException {
        var forecast = letters().forecast(filter(null, type, reason), force);
        return new ForecastView(forecast.matching(), forecast.handled(), forecast.failing(), forecast.toString());
    }

    /** Returns the progress of a bulk redrive. */
    @Get("/redrives/{id}")
    Redrive redrive(String id) throws SQLException {
        return letters().findRedrive(Ids.parse("id", id));
    }

    /** Discards a parked dead letter permanently. The reason is recorded in the audit log. */
    @Delete("/{id}")
    @ApiResponse(responseCode = "200", description = "The updated dead letter.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "The dead letter is not parked.")
    DeadLetterView discardDeadLetter(
            String id,
            @Parameter(required = true, schema = @Schema(type = "string", minLength = 1, maxLength = LONGEST_REASON))
                    @Nullable
                    @QueryValue
                    String reason,
            Caller caller)
            throws SQLException {
        UUID letter = Ids.parse("id", id);
        if (reason == null || reason.isBlank() || reason.length() > LONGEST_REASON || reason.indexOf('\0') >= 0) {
            throw ProblemException.invalid(
                    "reason",
                    reason,
                    "must explain in 1 to %s characters why the message is discarded: DELETE …?reason=…"
                            .formatted(LONGEST_REASON));
        }
        return view(letters().discard(letter, reason, caller.name()));
    }

    private DeadLetterView view(DeadLetter letter) throws SQLException {
        return DeadLetterView.of(letter, letters().auditLog(letter.id()));
    }

    private static Filter filter(DeadLetter.@Nullable Status status, @Nullable String type, @Nullable String reason) {
        return new Filter(
                Optional.ofNullable(status),
                Optional.ofNullable(type).map(DeadLettersController::searchable),
                Optional.ofNullable(reason).map(DeadLettersController::searchable));
    }

    /** PostgreSQL refuses NUL in a parameter. */
    private static String searchable(String text) {
        return text.replace('\0', '\uFFFD');
    }

    private DeadLetters letters() {
        return warren.deadLetters();
    }

    /** Translates a refused action into a problem. */
    @Singleton
    static final class DeadLetterMistakes implements ProblemMapper {

        @Override
        public Optional<ProblemException> explain(Throwable thrown) {
            return thrown instanceof RefusedException refused ? Optional.of(problem(refused)) : Optional.empty();
        }

        private static ProblemException problem(RefusedException refused) {
            String detail = String.valueOf(refused.getMessage());
            return switch (refused.reason()) {
                case NO_SUCH_DEAD_LETTER, NO_SUCH_REDRIVE ->
                    new ProblemException(HttpStatus.NOT_FOUND, "NOT_FOUND", detail);
                case INVALID_EDIT -> new ProblemException(HttpStatus.BAD_REQUEST, "INVALID_EDIT", detail);
                case NOT_PARKED,
                        CHANGED_MEANWHILE,
                        OLDER_THAN_INBOX,
                        INCOMPLETE,
                        ALIKE,
                        DUPLICATE_ID,
                        REDRIVE_RUNNING ->
                    new ProblemException(HttpStatus.CONFLICT, refused.reason().name(), detail);
            };
        }
    }
}
