package dev.warren.users.http;

import com.fasterxml.uuid.NoArgGenerator;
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
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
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
                    regexp = "(?s)(?=.{1,1000}\\z)[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*",
                    message = "must be one line of 1 to 1000 characters")
            String text) {}

    /** Adds a support note to one of the user's orders. The note is deleted when the user is erased. */
    @Post
    @ApiResponse(responseCode = "201", description = "The note is saved.", useReturnTypeSchema = true)
    HttpResponse<Notes.Note> addNote(String id, @Body @Valid NewNote body, Caller caller) throws SQLException {
        UUID user = Ids.parse("id", id);
        if (!notes.isOrderOf(user, body.orderId().value())) {
            throw new ProblemException(
                            HttpStatus.NOT_FOUND,
                            Codes.NOT_FOUND,
                            ("User %s has no order %s. Check both IDs; if the order was placed just now, try again in"
                                            + " a few seconds")
                                    .formatted(user, body.orderId()))
                    .at("orderId", body.orderId().value());
        }
        var note = new Notes.Note(
                ids.generate(),
                body.orderId().value(),
                body.text(),
                caller.name(),
                Instant.ofEpochMilli(clock.millis()));
        if (!notes.add(user, note)) {
            throw ProblemException.notFound("user", id);
        }
        return HttpResponse.created(note);
    }

    /** Lists the support notes on all of a user's orders. */
    @Get
    Page<Notes.Note> notes(String id, PageRequest page) throws SQLException {
        return Page.of(notes.page(Ids.parse("id", id), page.after(), page.limit() + 1), page, Notes.Note::id);
    }
}
