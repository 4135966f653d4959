package dev.warren.users.http;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.users.storage.Notes;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;

/** Support's notes on a user's orders. */
@Controller("/users/{id}/notes")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class NoteController {
    private final Notes notes;
    private final NoArgGenerator ids;
    private final Clock clock;

    NoteController(Notes notes, NoArgGenerator ids, Clock clock) {
        this.notes = notes;
        this.ids = ids;
        this.clock = clock;
    }

    @Introspected
    record NewNote(
            @NotNull(message = "must be present") OrderId orderId,

            @NotNull(message = "must be present")
            @Pattern(
                    regexp = "(?s)(?=.{1,1000}\\z)\\p{Z}*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*",
                    message = "must be one line of 1 to 1000 characters")
            String text) {}

    /**
     * Adds a support note to one of the user's orders. The note is deleted when the user is erased. Requests from one
     * caller with the same idempotency key add at most one note.
     */
    @Post
    @Idempotent
    @ApiResponse(
            responseCode = "201",
            description = "The note is saved.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    HttpResponse<Notes.Note> addNote(HttpRequest<?> http, String id, @Body @Valid NewNote body, Caller caller)
            throws SQLException {
        UUID user = Ids.parse("id", id);
        var key = IdempotencyKeys.of(http, caller);
        if (!notes.isOrderOf(user, body.orderId().value())) {
            throw new ProblemException(
                            HttpStatus.NOT_FOUND,
                            Codes.NOT_FOUND,
                            ("User %s has no order %s. Check both IDs; if the order was placed just now, try again in"
                                            + " a few seconds. A free order of data format 13 or earlier takes no notes")
                                    .formatted(user, body.orderId()))
                    .at("orderId", body.orderId().value());
        }
        var note = new Notes.Note(
                ids.generate(),
                body.orderId().value(),
                body.text(),
                caller.name(),
                Instant.ofEpochMilli(clock.millis()));
        var stored = notes.add(user, note, key).orElseThrow(() -> ProblemException.notFound("user", id));
        if (key == null || stored.id().equals(note.id())) {
            return HttpResponse.created(stored);
        }
        if (!stored.orderId().equals(note.orderId()) || !stored.text().equals(note.text())) {
            throw IdempotencyKeys.reused(key.key(), "note " + stored.id());
        }
        return HttpResponse.created(stored).header("Idempotent-Replayed", "true");
    }

    /** Lists the support notes on all of a user's orders. */
    @Get
    Page<Notes.Note> notes(String id, PageRequest page) throws SQLException {
        return Page.of(notes.page(Ids.parse("id", id), page.after(), page.limit() + 1), page, Notes.Note::id);
    }
}
