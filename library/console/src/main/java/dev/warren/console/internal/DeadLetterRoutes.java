package dev.warren.console.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.deadletters.CauseGroup;
import dev.warren.internal.deadletters.DeadLetterGroups;
import dev.warren.internal.deadletters.DeadLetterGroups.Member;
import dev.warren.internal.runtime.SearchIndex;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The routes that list dead letters, and those for a single one. */
final class DeadLetterRoutes {

    static final List<Route> ALL = List.of(
            new Route(
                    "GET dead-letters", DeadLetterRoutes::list, "group", "status", "type", "reason", "cursor", "limit"),
            new Route("GET dead-letters/groups", DeadLetterRoutes::groups, "cursor", "limit"),
            new Route("GET dead-letters/{id}", call -> view(call, letters(call).find(call.id()))),
            new Route("POST dead-letters/{id}/forecast", DeadLetterRoutes::forecast, "force"),
            new Route("POST dead-letters/{id}/redrive", DeadLetterRoutes::redrive, "force"),
            new Route(
                    "POST dead-letters/{id}/edit",
                    DeadLetterRoutes::edit,
                    "version",
                    "body",
                    "messageId",
                    "type",
                    "contentType",
                    "headers"),
            new Route(
                    "POST dead-letters/{id}/revert",
                    call -> view(call, letters(call).revert(call.id(), call.actor()))),
            new Route("POST dead-letters/{id}/discard", DeadLetterRoutes::discard, "reason"),
            new Route(
                    "POST dead-letters/{id}/restore",
                    call -> view(call, letters(call).restore(call.id(), call.actor()))));

    /** Enough for a few thousand new dead letters. */
    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    /**
     * @param key a text, because JavaScript would round a number of 64 bits
     * @param reason true for each member
     * @param more whether there may be dead letters that are not counted yet
     */
    private record GroupView(
            String key,
            String handler,
            @Nullable String type,
            String reason,
            long count,
            boolean more,
            Instant lastFailedAt) {

        static GroupView of(DeadLetterGroups.Group it, boolean more) {
            String reason = it.count() == 1 ? it.reason() : CauseGroup.label(it.reason(), it.type());
            return new GroupView(
                    Long.toString(it.key()), it.handler(), it.type(), reason, it.count(), more, it.lastFailedAt());
        }
    }

    /** A dead letter in a list. */
    record Listed(@JsonUnwrapped Member letter, @Nullable String subject) {}

    /**
     * @param redrives the latest bulk redrive, if there is one
     * @param count of all dead letters of the group, if one is listed
     */
    private record Letters<T>(
            @JsonUnwrapped Page<T> page,
            List<Redrive> redrives,
            @Nullable Long count) {}

    private DeadLetterRoutes() {}

    private static Letters<Listed> list(Call call) throws SQLException {
        int limit = call.parameters().limit();
        Optional<UUID> below = call.parameters().uuid("cursor");
        Optional<Long> group = BulkRoutes.group(call, "type", "reason");
        boolean isComplete = group.isEmpty() || areGrouped(call);
        List<Member> rows = group.isPresent()
                ? grouped(call).members(group.get(), below.orElse(null), limit + 1)
                : letters(call).list(filter(call), below, limit + 1).stream()
                        .map(Member::of)
                        .toList();
        var page =
                Page.of(withSubjects(call, rows), limit, last -> last.letter().id());
        Long count = group.isPresent() ? Long.valueOf(grouped(call).count(group.get())) : null;
        return new Letters<>(page.indexed(isComplete), letters(call).redrives(1), count);
    }

    static List<Listed> withSubjects(Call call, List<Member> letters) throws SQLException {
        var subjects = call.operations()
                .search()
                .messages()
                .subjectsOfDeadLetters(letters.stream().map(Member::id).toList());
        return letters.stream().map(it -> new Listed(it, subjects.get(it.id()))).toList();
    }

    private static Letters<GroupView> groups(Call call) throws SQLException {
        int limit = call.parameters().limit();
        int offset = call.parameters()
                .between("cursor", 0, Integer.MAX_VALUE - limit)
                .orElse(0);
        boolean isComplete = areGrouped(call);
        var rows = grouped(call).list(offset, limit + 1).stream()
                .map(it -> GroupView.of(it, !isComplete))
                .toList();
        var page = Page.of(rows, limit, last -> offset + limit);
        return new Letters<>(page.indexed(isComplete), letters(call).redrives(1), null);
    }

    /** Assigns new dead letters to their groups, and returns whether none is left. */
    static boolean areGrouped(Call call) throws SQLException {
        return call.operations().search().index().catchUp(SearchIndex.Table.DEAD_LETTERS, CATCH_UP);
    }

    /** A forecast is audited because it runs handlers, whose work outside the transaction is not rolled back. */
    private static BulkRoutes.ForecastView forecast(Call call) throws SQLException, InterruptedException {
        boolean force = force(call);
        DeadLetter letter = letters(call).find(call.id());
        if (letter.status() != DeadLetter.Status.PARKED) {
            throw new RefusedException(
                    RefusedException.Reason.NOT_PARKED,
                    "Dead letter %s is %s. Only a parked one has a forecast".formatted(letter.id(), letter.status()));
        }
        call.operations().log().record("FORECAST", "dead letter " + letter.id(), call.actor());
        return BulkRoutes.ForecastView.of(grouped(call).forecast(List.of(letter.id()), force));
    }

    private static DeadLetterView redrive(Call call) throws SQLException {
        return view(call, letters(call).redrive(call.id(), force(call), call.actor()));
    }

    private static DeadLetterView discard(Call call) throws SQLException {
        return view(call, letters(call).discard(call.id(), call.parameters().text("reason"), call.actor()));
    }

    private static DeadLetterView edit(Call call) throws SQLException {
        Parameters given = call.parameters();
        var edit = new Edit(
                Parameters.required("version", given.between("version", 1, Integer.MAX_VALUE)),
                given.content("body").map(body -> body.getBytes(UTF_8)),
                given.optional("messageId"),
                given.optional("type"),
                given.optional("contentType"),
                given.texts("headers"));
        return view(call, letters(call).edit(call.id(), edit, call.actor()));
    }

    private static DeadLetterView view(Call call, DeadLetter letter) throws SQLException {
        return DeadLetterView.of(
                letter,
                call.operations()
                        .search()
                        .messages()
                        .subjectsOfDeadLetters(List.of(letter.id()))
                        .get(letter.id()),
                letters(call).auditLog(letter.id()),
                letters(call).original(letter.id()).orElse(null));
    }

    static Filter filter(Call call) {
        Parameters given = call.parameters();
        return new Filter(
                given.constant("status", DeadLetter.Status.class), given.optional("type"), given.optional("reason"));
    }

    private static boolean force(Call call) {
        return call.parameters().flag("force");
    }

    private static DeadLetters letters(Call call) {
        return call.warren().deadLetters();
    }

    private static DeadLetterGroups grouped(Call call) {
        return call.operations().deadLetterGroups();
    }
}
